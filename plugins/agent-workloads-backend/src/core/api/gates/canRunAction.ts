import { isFinalPhase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { NotFoundError } from '@backstage/errors';
import { mayStartEarly } from '../../domain/actions/mayStartEarly';
import type { IndexedAction } from '../../domain/actions/actionRecords';
import type { LiveWorkload, LiveWorkloads } from '../workloads/LiveWorkloads';
import type { GateId } from '../../storage/ActionStore';
import type { ActionStartRequest } from '../../execution/ActionRunner';

/** True if approved actions of this gate may still start, or this early one. */
export function canRunAction(
  workload: LiveWorkload,
  id: GateId,
  early?: IndexedAction,
): boolean {
  const { stopping, status, stored } = workload;
  return (
    !stopping &&
    !stored.metadata.deletionTimestamp &&
    !isFinalPhase(status.phase) &&
    workload
      .gates()
      .some(
        ({ trusted }) =>
          trusted?.workflowUid === id.workflowUid &&
          trusted.nodeId === id.nodeId &&
          (early
            ? mayStartEarly(trusted, early)
            : trusted.resolution?.state === 'Approved'),
      )
  );
}

/** The same, as the cluster says it now. A cache may not know yet that somebody has stopped the run. */
export async function canRunActionNow(
  live: Pick<LiveWorkloads, 'readUncached'>,
  { workloadUid: uid, early, ...place }: ActionStartRequest,
): Promise<boolean> {
  const readable = { includes: () => true };
  try {
    return canRunAction(
      await live.readUncached({ ...place, uid }, { readable }),
      place,
      early,
    );
  } catch (error) {
    if (NotFoundError.is(error)) return false;
    throw error;
  }
}
