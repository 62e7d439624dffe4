import type { ReadContext } from '../../core/api/artifacts/readArtifacts';
import type { WorkloadRef } from '../../core/api/permissions/resource';
import { loadAttempt } from '../../core/api/read/loadAttempt';
import { hasFailed } from '../../core/domain/argo/nodes/hasFailed';
import type { NodeReset } from '../../core/domain/argo/nodes/resetNodes';
import { getErrorMessage } from '../../core/domain/text';
import { hasErrorName } from '../../core/runtime/hasErrorName';
import type { AttemptRecord } from '../../core/storage/history/records';
import { mapLimited } from '../../core/storage/runFiles/mapLimited';
import { readLogEnd } from '../logs';
import type { RetryServices } from './services';

const MAX_LOGS = 20;
const CONCURRENCY = 4;

/** A retry deletes the failed pods, and its steps overwrite the stored logs. So the archive keeps how they ended. */
export async function keepFailedLogs(
  context: ReadContext<RetryServices>,
  ref: WorkloadRef & { attempt: number },
  { removed }: NodeReset,
): Promise<NonNullable<AttemptRecord['replacedSteps']>> {
  const replaced: Record<string, { log?: string }> = Object.fromEntries(
    [...removed].map(id => [id, {}]),
  );
  const snapshot = await loadAttempt(context, ref);
  const ids = snapshot.view.nodes
    .filter(step => removed.has(step.id) && step.type === 'Pod')
    .sort((a, b) => Number(hasFailed(b)) - Number(hasFailed(a)))
    .slice(0, MAX_LOGS)
    .map(({ id, tries }) => tries?.at(-1)?.id ?? id);
  await mapLimited(ids, CONCURRENCY, async nodeId => {
    const log = await readLogEnd(
      context,
      { ...ref, nodeId },
      snapshot,
      context,
    ).catch(error => {
      context.signal.throwIfAborted();
      return hasErrorName(error, 'NotFoundError')
        ? undefined
        : `[portal: the step was retried, and this log couldn't be read before that: ${getErrorMessage(
            error,
          )}]\n`;
    });
    replaced[nodeId] = { log };
  });
  return replaced;
}
