import {
  failedTries,
  type NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Text } from '../../shared/hooks/useText';

/** The number of the try, and why the last one failed. Undefined if the step is not tried again. */
export function formatRetry(t: Text, step: NodeView): string | undefined {
  const failed = failedTries(step);
  const number = String(failed.length + 1);
  const problem = failed.at(-1)?.message;
  if (failed.length === 0) return undefined;
  return problem
    ? t('workload.node.retryAfter', { number, problem })
    : t('workload.node.retry', { number });
}
