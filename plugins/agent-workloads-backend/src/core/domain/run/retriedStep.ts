import {
  failedTries,
  type NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { quote, type RunMessage } from './masking/RunMessage';

/** Reason of the condition `Succeeded` while a step that failed is tried again. */
export const STEP_RETRIED = 'StepRetried';

/** What the status says about the first step that failed and is tried again. Undefined if there is none. */
export function describeRetriedStep(
  steps: readonly NodeView[],
): RunMessage | undefined {
  for (const step of steps) {
    const failed = failedTries(step);
    const last = failed.at(-1);
    if (last)
      return quote(
        `Step ${step.displayName} failed ${
          failed.length === 1 ? 'once' : `${failed.length} times`
        } and is tried again`,
        'Log',
        last.message,
      );
  }
  return undefined;
}
