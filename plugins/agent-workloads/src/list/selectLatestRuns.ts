import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Sort key: runs that wait for this user, then for others, then the rest. */
function getPriority({ gates }: WorkloadSummary): number {
  if (gates.some(gate => gate.waitingForMe)) {
    return 0;
  }
  return gates.length > 0 ? 1 : 2;
}

/** Removes duplicates. Waiting runs come first, then the newest. */
export function selectLatestRuns(
  found: readonly WorkloadSummary[],
  limit: number,
): WorkloadSummary[] {
  const byKey = new Map(
    found.map(each => [`${each.cluster}/${each.uid}/${each.attempt}`, each]),
  );
  return [...byKey.values()]
    .sort(
      (a, b) =>
        getPriority(a) - getPriority(b) || b.beganAt.localeCompare(a.beganAt),
    )
    .slice(0, limit);
}
