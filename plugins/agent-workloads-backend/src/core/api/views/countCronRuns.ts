import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkloadGroup, WorkloadIndexRow } from '../read/WorkloadIndex';
import type { WorkloadSnapshot } from '../read/WorkloadSnapshot';

export type CronRuns = NonNullable<WorkloadSummary['cronRuns']>;
type Row = WorkloadIndexRow<WorkloadSnapshot>;

/** Counts the runs that each folded row of a page stands for, by the UID of the row's run. Reads only the page's namespaces. */
export function countCronRuns(
  page: ReadonlyArray<Pick<Row, 'source' | 'cronKey'>>,
  groups: Iterable<WorkloadGroup<WorkloadSnapshot>>,
  matches: (row: Row) => boolean,
): Map<string, CronRuns> {
  const byUid = new Map<string, CronRuns>();
  const byKey = new Map<string | undefined, CronRuns>();
  const namespaces = new Set<string>();
  for (const { source, cronKey } of page) {
    if (!cronKey) continue;
    const counts = { total: 0, failures: 0 };
    byUid.set(source.uid, counts);
    byKey.set(cronKey, counts);
    namespaces.add(source.resource.namespace);
  }
  if (byKey.size === 0) return byUid;
  for (const { rows } of groups) {
    const [first] = rows;
    if (!first || !namespaces.has(first.source.resource.namespace)) continue;
    for (const row of rows) {
      const counts = byKey.get(row.cronKey);
      if (counts && matches(row)) addRun(counts, row.source);
    }
  }
  return byUid;
}

function addRun(
  counts: CronRuns,
  { state, standing, createdAt }: WorkloadSnapshot,
): void {
  counts.total += 1;
  if (state === 'Pending' || state === 'Running')
    counts.active = (counts.active ?? 0) + 1;
  if ((standing ?? state) !== 'Failed') return;
  counts.failures += 1;
  // A CronWorkflow's failures leave the cluster oldest first, so the count is complete from this time on.
  if (!counts.failuresSince || createdAt < counts.failuresSince)
    counts.failuresSince = createdAt;
}
