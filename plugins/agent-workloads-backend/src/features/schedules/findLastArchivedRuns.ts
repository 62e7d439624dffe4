import { toResourceRef } from '../../core/api/permissions/resource';
import type { AllowedWorkloads } from '../../core/api/permissions/WorkloadPermissions';
import type { History, RunResult } from '../../core/storage/history/History';
import type { HistoryFilter } from '../../core/storage/history/records';
import type { LiveSchedule } from './LiveSchedule';

/** The last ended run that the caller may read, by the resource ref of its schedule. It may have left the cluster. */
export async function findLastArchivedRuns(
  history: History,
  schedules: readonly LiveSchedule[],
  readable: AllowedWorkloads,
): Promise<Map<string, RunResult>> {
  const filters = schedules.map(({ resource, schedule }): HistoryFilter => ({
    allOf: [
      { column: 'cluster', values: [resource.cluster] },
      { column: 'namespace', values: [resource.namespace] },
      { schedule: resource.name },
      { createdSince: schedule.metadata.creationTimestamp },
      { column: 'state', values: ['Completed', 'Failed', 'Rejected'] },
      readable.getFilter(resource) ?? { allOf: [] },
    ],
  }));
  const runs = await history.listLastResults(filters, 1, 'name');
  return new Map(
    runs.map(run => [
      toResourceRef({ ...run, name: run.name.replace(/-\d+$/, '') }),
      run,
    ]),
  );
}
