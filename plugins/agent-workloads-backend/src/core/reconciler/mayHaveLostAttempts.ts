import { isBeforeRestore } from '../domain/gate/restore/marker';
import type { ObservedWorkload } from '../domain/workload/observed';
import type { ReconcilerPorts } from './ports';

/** The lowest value of `history.retention`. */
const MIN_RETENTION_MS = 86_400_000;

/**
 * Whether pruning or a restore may have removed attempts since this time. Only if not, an attempt without a record is
 * one that never started.
 */
export async function mayHaveLostAttempts(
  { history, execution, retentionMs }: ReconcilerPorts,
  { now, seals, cluster }: ObservedWorkload,
  since: string,
): Promise<boolean> {
  const age = now.getTime() - Date.parse(since);
  if (retentionMs && age > retentionMs) return true;
  // The retention may have been shorter than it is today.
  if (age > MIN_RETENTION_MS && !(await history.reachesBackTo(since)))
    return true;
  await execution.restores.detectRestore(cluster);
  return isBeforeRestore(
    since,
    await execution.restores.restoredAt(seals.scope.clusterUid),
  );
}
