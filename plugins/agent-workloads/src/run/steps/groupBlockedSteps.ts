import type {
  BlockedStep,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Steps that can't start for the same reason. */
export type BlockedSteps = { blocked: BlockedStep; steps: NodeView[] };

/** Groups the steps that can't start by their reason, because one missing image can block a hundred of them. */
export function groupBlockedSteps(nodes: readonly NodeView[]): BlockedSteps[] {
  const reasons = new Map<string, BlockedSteps>();
  for (const step of nodes) {
    const { blocked } = step;
    if (!blocked) continue;
    const group = reasons.get(blocked.message) ?? { blocked, steps: [] };
    group.steps.push(step);
    reasons.set(blocked.message, group);
  }
  return [...reasons.values()];
}
