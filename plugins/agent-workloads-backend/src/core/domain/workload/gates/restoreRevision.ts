import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkloadSeals } from '../seals/WorkloadSeals';
import { isSameGate } from '../../gate/restore/restoreDecisions';

/**
 * Takes the gate's revision from `others` if that one is newer. Otherwise, after a change that was undone, removing the
 * revision or putting an older one back would make earlier approvals count again.
 */
export function restoreRevision(
  gate: WorkloadGate,
  others: readonly WorkloadGate[],
  seals: WorkloadSeals,
): WorkloadGate {
  const other = others.find(candidate => isSameGate(candidate, gate));
  const revision = other && seals.readRevision(other);
  return revision && revision.number > (seals.readRevision(gate)?.number ?? 0)
    ? { ...gate, revision }
    : gate;
}
