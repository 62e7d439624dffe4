import { ConflictError } from '@backstage/errors';
import type {
  AgentWorkloadStatus,
  RequestResult,
  StopRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { AttemptRequestOutcome } from '../../domain/workload/runAgain';
import type { StopOptions } from '../../kube/KubeHttp';
import { stopWorkflow } from '../../kube/stopWorkflow';
import type { LiveWorkload } from '../read/LiveWorkloads';
import { retryOnConflict } from '../../runtime/retryOnConflict';

/** The reconciler writes the status often. More conflicts in a row have another cause. */
const MAX_CONFLICT_ATTEMPTS = 6;

/** The outcome of a request, and the status that records it. */
export interface StatusUpdate extends StopOptions {
  answer: AttemptRequestOutcome;
  status: AgentWorkloadStatus;
  message: string;
  /**
   * Stops the current run immediately. If that fails, the reconciler stops it shortly after.
   */
  end?: StopRequest;
}

/**
 * Records a sealed request in the status, because a GitOps tool would revert a change to the spec. The reconciler does
 * the rest. Writes only to the version that was checked. After a conflict, checks again.
 */
export async function updateStatus(
  read: () => Promise<LiveWorkload>,
  prepare: (found: LiveWorkload) => Promise<StatusUpdate>,
): Promise<RequestResult> {
  return retryOnConflict(MAX_CONFLICT_ATTEMPTS, async () => {
    const found = await read();
    const { answer, status, message, end, isStop } = await prepare(found);
    if (answer.kind === 'settled')
      return async () => unchangedResult(answer.message);
    if (answer.kind === 'refused') throw new ConflictError(answer.message);
    return async () => {
      await found.store.replaceStatus(found.stored, status, { isStop });
      const run = found.stored.status?.argoWorkflow;
      if (run && end)
        await stopWorkflow(
          found.store,
          run,
          end.strategy,
          new Date(end.at),
        ).catch(() => {});
      return { changed: true, message };
    };
  });
}

export function unchangedResult(message: string): RequestResult {
  return { changed: false, message };
}
