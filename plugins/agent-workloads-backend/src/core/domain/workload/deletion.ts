import { LOG_WAIT_MINUTES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ObservedWorkload } from './observed';
import type { StopIntent } from './stop';

/** How a deleted workload ends its run, and how long it stays for that. */
export interface LogWait {
  strategy: StopIntent['strategy'];
  until: Date;
}

/**
 * Argo stores a step's log when the step ends, and ends the run only after that. So a deleted workload first ends its
 * run, and keeps its finalizer meanwhile. Undefined if the workload isn't deleted, or has nothing left to wait for.
 */
export function findLogWait(observed: ObservedWorkload): LogWait | undefined {
  const { workload, run, stage, kind, connection, stop, stops } = observed;
  const { deletionTimestamp } = workload.metadata;
  if (!deletionTimestamp || !run || stage !== 'running') return undefined;
  if (!kind.isLaunched || connection?.readOnly || isOrphaning(observed))
    return undefined;
  // Under an emergency stop, the deletion must kill the pods even if Argo doesn't respond.
  if (stops.periods.some(({ releasedAt }) => !releasedAt)) return undefined;
  const until = new Date(
    Date.parse(deletionTimestamp) + LOG_WAIT_MINUTES * 60_000,
  );
  if (observed.now >= until) return undefined;
  if (observed.removedBy) return { strategy: stop?.strategy ?? 'Stop', until };
  // After a shutdown, Argo shows a step as failed before its pod has stored the log.
  const mayHavePods = run.graph.some(
    ({ type, phase }) =>
      type === 'Pod' &&
      (['Pending', 'Running'].includes(phase) ||
        (run.shutdown && phase === 'Failed')),
  );
  return mayHavePods ? { strategy: 'Terminate', until } : undefined;
}

/** True if the deletion of the workload has ended its run, or is about to. */
export function isEndedByDeletion({
  workload,
  run,
  stop,
}: ObservedWorkload): boolean {
  if (!workload.metadata.deletionTimestamp) return false;
  return !run?.ended || (run.shutdown !== undefined && !stop);
}

/** `kubectl delete --cascade=orphan` leaves the Workflow running. Kubernetes removes its owner, and then that finalizer. */
function isOrphaning({
  workload: { metadata },
  heldWorkflows,
  run,
}: ObservedWorkload): boolean {
  const owners = heldWorkflows.find(each => each.metadata.uid === run?.uid)
    ?.metadata.ownerReferences;
  return (
    metadata.finalizers?.includes('orphan') ||
    !owners?.some(({ uid }) => uid === metadata.uid)
  );
}
