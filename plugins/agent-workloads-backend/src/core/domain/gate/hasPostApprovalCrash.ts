import type {
  NodeView,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findReachable } from '../findReachable';

/** Argo messages that show that a step ran, for when its exit code is lost. A step that never started did nothing. */
const STEP_RAN_PATTERN =
  /exit code|pod deleted|evicted|low on resource|preempt/i;

/** True if a step crashed after an approval. It may have acted without a report, because it reports after it acts. */
export function hasPostApprovalCrash(
  nodes: readonly NodeView[],
  gates: readonly WorkloadGate[] = [],
): boolean {
  const approved = gates.filter(({ state }) => state === 'Approved');
  return listDownstreamSteps(
    nodes,
    approved.map(({ nodeId }) => nodeId),
  ).some(
    ({ type, phase, exitCode, message = '' }) =>
      type === 'Pod' &&
      (phase === 'Failed' || phase === 'Error') &&
      (exitCode !== undefined || STEP_RAN_PATTERN.test(message)),
  );
}

function listDownstreamSteps(
  nodes: readonly NodeView[],
  gates: string[],
): NodeView[] {
  const byId = new Map(nodes.map(node => [node.id, node]));
  const found = findReachable(gates, id => byId.get(id)?.children ?? []);
  return nodes.filter(({ id }) => found.has(id));
}
