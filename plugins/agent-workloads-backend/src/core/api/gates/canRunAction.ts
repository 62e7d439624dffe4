import { isFinalPhase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mayStartEarly } from '../../domain/actions/mayStartEarly';
import type { IndexedAction } from '../../domain/actions/actionRecords';
import { ignoreNotFound } from '../../runtime/ignoreNotFound';
import type { LiveWorkload, LiveWorkloads } from '../workloads/LiveWorkloads';
import type { GateId } from '../../storage/ActionStore';
import type { ActionStartRequest } from '../../execution/ActionRunner';

/** True if this gate's approved actions, or the given early action, may still start. */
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

/**
 * Like `canRunAction`, but reads from the API server: the cache may not know yet that the run was
 * stopped.
 */
export async function canRunActionNow(
  liveWorkloads: Pick<LiveWorkloads, 'readUncached'>,
  { workloadUid: uid, early, ...gateRef }: ActionStartRequest,
): Promise<boolean> {
  const readable = { includes: () => true };
  const live = await liveWorkloads
    .readUncached({ ...gateRef, uid }, { readable })
    .catch(ignoreNotFound);
  return live !== undefined && canRunAction(live, gateRef, early);
}
