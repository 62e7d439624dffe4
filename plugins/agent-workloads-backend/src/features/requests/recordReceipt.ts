import type { Approval } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import type { RequestServices } from './services';

/**
 * Records that a client gets this answer, if it is a usable approval. Nobody waits for the write, because it would come
 * between the admission check and the answer. If it fails, an emergency stop lists the approval as not received.
 */
export function recordReceipt(
  { execution, logger }: RequestServices,
  { id, state, isHeld, workload }: Approval,
  signal: AbortSignal,
): void {
  if (state !== 'Approved' || isHeld || signal.aborted) return;
  execution.requests.recordReceipt(id, workload.uid).catch(error =>
    logger.warn('Failed to record that an approval was received', {
      id,
      error: stringifyError(error),
    }),
  );
}
