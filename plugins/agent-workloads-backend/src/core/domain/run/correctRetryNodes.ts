import type { ArgoNode, Workflow } from '../argo/types';
import { linkRetriedGroups } from '../argo/nodes/linkRetriedGroups';
import { isFromOlderRelease, type RunKind } from './runKind';
import { listTries } from '../argo/nodes/tries';
import { toDictionary } from '../toDictionary';

/** Makes a run with Retry nodes report the same results and files as one without them. */
export function correctRetryNodes(
  nodes: Readonly<Record<string, ArgoNode>>,
  workflow: Workflow,
  kind: RunKind,
): Readonly<Record<string, ArgoNode>> {
  const isEnding = Boolean(
    workflow.spec.shutdown || workflow.status?.finishedAt,
  );
  if (Object.values(nodes).every(({ type }) => type !== 'Retry')) return nodes;
  // The digests of older gates cover the groups as Argo wrote them.
  const correctsGroups = kind.hasProposals && !isFromOlderRelease(workflow);
  const edges = correctsGroups ? linkRetriedGroups(nodes) : {};

  const correct = (node: ArgoNode): ArgoNode => {
    const next = edges[node.id];
    if (next) return { ...node, children: [...(node.children ?? []), ...next] };
    const last = node.type === 'Retry' && listTries(node, nodes).at(-1);
    if (!last || last.type === 'Suspend') return node;
    // A group's Retry node repeats its steps' outputs, so a gate would find two proposals.
    if (last.type === 'DAG' || last.type === 'Steps')
      return correctsGroups ? { ...node, outputs: undefined } : node;
    // In a stopped DAG, Argo leaves the Retry node running forever, without the step's report of what it has done.
    const { phase, finishedAt, outputs } = last;
    return isEnding && node.phase === 'Running'
      ? { ...node, phase, finishedAt, outputs }
      : node;
  };
  return toDictionary(
    Object.entries(nodes).map(([id, node]) => [id, correct(node)]),
  );
}
