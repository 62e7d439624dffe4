import {
  findEndingNodes,
  findReachable,
  formatNodeTitle,
  getEffectiveSpec,
  hasFailed,
  isStepNode,
  locateNode,
  type ArgoNode,
  type NodeReset,
  type Workflow,
} from '../../core';

type Nodes = Readonly<Record<string, ArgoNode>>;

const ON_COMPLETION = 'OnWorkflowCompletion';

/** Why a reset Workflow wouldn't get past its failure, or would go on without something that it needs. */
export function findResetRefusal(
  workflow: Workflow,
  nodes: Nodes,
  reset: NodeReset,
): string | undefined {
  // Callers needn't be allowed to see values, so a name has no loop item.
  const name = (node: ArgoNode) =>
    (
      formatNodeTitle(workflow.metadata.name, node.name) ?? node.displayName
    ).replace(/\(\d+:[^()]*\)/g, '');
  const ending = [...findEndingNodes(workflow, nodes)].flatMap(
    id => nodes[id] ?? [],
  );
  const stuck = ending.find(
    node => isLeaf(node) && !reset.removed.has(node.id),
  );
  if (stuck) {
    const handler = [
      ...findReachable([stuck.id], id => nodes[id]?.children ?? []),
    ]
      .flatMap(id => nodes[id] ?? [])
      .find(node => isStepNode(node) && node.phase === 'Succeeded');
    return handler
      ? `The step ${name(handler)} ran after ${name(
          stuck,
        )} had failed, and may have undone work that a retry would rely on`
      : `The failure of ${name(stuck)} is not one that Argo can retry`;
  }
  if (!ending.some(node => hasFailed(node) && reset.removed.has(node.id)))
    return 'The run has no failed step that a retry would reset';

  const kept = Object.values(reset.nodes).filter(isLeaf);
  const unfinished = kept.find(
    ({ phase }) => phase === 'Pending' || phase === 'Running',
  );
  if (unfinished)
    return `Argo didn't record how the step ${name(unfinished)} ended`;
  const daemon = kept.find(
    node =>
      node.type === 'Pod' && locateNode(workflow, nodes, node).template?.daemon,
  );
  if (daemon)
    return `The step ${name(
      daemon,
    )} is a daemon, which ended with the run and wouldn't start again`;

  const { volumeClaimTemplates, volumeClaimGC, artifactGC } =
    getEffectiveSpec(workflow);
  if (
    Object(volumeClaimTemplates).length > 0 &&
    Object(volumeClaimGC).strategy === ON_COMPLETION
  )
    return `Argo has deleted the run's volumes, because its volumeClaimGC is ${ON_COMPLETION}`;
  const collected = kept.find(({ outputs }) =>
    outputs?.artifacts?.some(
      artifact =>
        artifact.name !== 'main-logs' &&
        (artifact.deleted ||
          (artifact.artifactGC?.strategy || artifactGC?.strategy) ===
            ON_COMPLETION),
    ),
  );
  return (
    collected &&
    `Argo deletes the artifacts of the step ${name(
      collected,
    )} when the run ends, because of its artifactGC`
  );
}

function isLeaf(node: ArgoNode): boolean {
  return isStepNode(node) || node.type === 'Suspend' || node.type === 'Skipped';
}
