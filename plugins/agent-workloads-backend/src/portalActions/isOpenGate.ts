import { isFinalPhase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { NotFoundError } from '@backstage/errors';
import type { LiveWorkload, LiveWorkloads } from '../workloads/LiveWorkloads';
import type { GateId, GatePlace } from './WorkTable';

/** True if approved actions of this gate may still start. */
export function goesOnAt(workload: LiveWorkload, id: GateId): boolean {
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
          trusted.resolution?.state === 'Approved',
      )
  );
}

/** The same, as the cluster says it now. A cache may not know yet that somebody has stopped the run. */
export async function isOpenGate(
  live: Pick<LiveWorkloads, 'readNow'>,
  { workloadUid: uid, ...place }: GatePlace,
): Promise<boolean> {
  const readable = { includes: () => true };
  try {
    return goesOnAt(await live.readNow({ ...place, uid }, { readable }), place);
  } catch (error) {
    if (NotFoundError.is(error)) return false;
    throw error;
  }
}
