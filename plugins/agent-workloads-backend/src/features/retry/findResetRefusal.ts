import { getEffectiveSpec } from '../../core/domain/argo/effectiveSpec';
import { findEndingNodes } from '../../core/domain/argo/nodes/findEndingNodes';
import { findFailureHandler } from '../../core/domain/argo/nodes/findFailureHandler';
import { hasFailed } from '../../core/domain/argo/nodes/hasFailed';
import { locateNode } from '../../core/domain/argo/nodes/locateNode';
import {
  isStepNode,
  type NodeReset,
} from '../../core/domain/argo/nodes/resetNodes';
import { wasInterrupted } from '../../core/domain/argo/nodes/wasInterrupted';
import type { ArgoNode, Workflow } from '../../core/domain/argo/types';
import { findReachable } from '../../core/domain/findReachable';
import { formatRetryStep } from './formatRetryStep';

type Nodes = Readonly<Record<string, ArgoNode>>;

const ON_COMPLETION = 'OnWorkflowCompletion';

/** Why a reset Workflow wouldn't get past its failure, or would go on without something that it needs. */
export function findResetRefusal(
  workflow: Workflow,
  nodes: Nodes,
  reset: NodeReset,
): string | undefined {
  const name = (node: ArgoNode) => formatRetryStep(workflow, node);
  const ending = [...findEndingNodes(workflow, nodes)].flatMap(
    id => nodes[id] ?? [],
  );
  const stuck = ending.find(
    node => isLeaf(node) && !reset.removed.has(node.id),
  );
  const { handler, failed, alwaysRuns } = stuck
    ? {
        handler: findLaterSuccess(nodes, stuck),
        failed: stuck,
        alwaysRuns: false,
      }
    : (findFailureHandler(workflow, nodes, reset.failed) ?? {});
  if (handler && failed && !alwaysRuns)
    return `The step ${name(handler)} ran after ${name(
      failed,
    )} had failed, and may have undone work that a retry would rely on`;
  if (stuck)
    return `The failure of ${name(stuck)} is not one that Argo can retry`;
  if (!ending.some(node => hasFailed(node) && reset.removed.has(node.id)))
    return 'The run has no failed step that a retry would reset';

  const kept = Object.values(reset.nodes).filter(isLeaf);
  const unfinished = kept.find(
    ({ phase }) => phase === 'Pending' || phase === 'Running',
  );
  if (unfinished)
    return `Argo didn't record how the step ${name(unfinished)} ended`;
  const interrupted =
    workflow.spec.shutdown &&
    (kept.find(node => node.phase === 'Succeeded' && wasInterrupted(node)) ??
      // A group that was stopped between two steps.
      ending.find(({ id }) => hasFailed(reset.nodes[id] ?? {})));
  if (interrupted)
    return `The stop interrupted ${name(
      interrupted,
    )}, which may not have finished and wouldn't run again`;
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
    `Argo deletes the files of the step ${name(
      collected,
    )} when the run ends, because of its artifactGC`
  );
}

function findLaterSuccess(
  nodes: Nodes,
  { id }: ArgoNode,
): ArgoNode | undefined {
  return [...findReachable([id], each => nodes[each]?.children ?? [])]
    .flatMap(each => nodes[each] ?? [])
    .find(node => isStepNode(node) && node.phase === 'Succeeded');
}

function isLeaf(node: ArgoNode): boolean {
  return isStepNode(node) || node.type === 'Suspend' || node.type === 'Skipped';
}
