import { isFinalPhase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { NotFoundError } from '@backstage/errors';
import { mayStartEarly } from '../../domain/portalActions/mayStartEarly';
import type { PlacedAction } from '../../domain/portalActions/work';
import type { LiveWorkload, LiveWorkloads } from '../workloads/LiveWorkloads';
import type { GateId } from '../../storage/WorkTable';
import type { Start } from '../../execution/ActionRunner';

/** True if approved actions of this gate may still start, or this early one. */
export function goesOnAt(
  workload: LiveWorkload,
  id: GateId,
  early?: PlacedAction,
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
export async function isOpenGate(
  live: Pick<LiveWorkloads, 'readNow'>,
  { workloadUid: uid, early, ...place }: Start,
): Promise<boolean> {
  const readable = { includes: () => true };
  try {
    return goesOnAt(
      await live.readNow({ ...place, uid }, { readable }),
      place,
      early,
    );
  } catch (error) {
    if (NotFoundError.is(error)) return false;
    throw error;
  }
}
