import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** What pages call a step: its title, or else its name. */
export function getStepTitle(
  step: Pick<NodeView, 'title' | 'displayName'>,
): string {
  return step.title ?? step.displayName;
}
