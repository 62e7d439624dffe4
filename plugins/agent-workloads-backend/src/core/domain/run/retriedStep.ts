import {
  failedTries,
  type NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Reason of the condition `Succeeded` while a step that failed is tried again. */
export const STEP_RETRIED = 'StepRetried';

/** What the status says about the first step that failed and is tried again. Undefined if there is none. */
export function describeRetriedStep(
  steps: readonly NodeView[],
): string | undefined {
  for (const step of steps) {
    const failed = failedTries(step);
    const last = failed.at(-1);
    if (last)
      return `Step ${step.displayName} failed ${
        failed.length === 1 ? 'once' : `${failed.length} times`
      } and is tried again${last.message ? `: ${last.message}` : ''}`;
  }
  return undefined;
}
