import type { JobView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { AllowedWorkloads } from '../../core/api/permissions/WorkloadPermissions';
import {
  LAST_RUNS,
  mergeLastRuns,
} from '../../core/api/inventory/listPipelineActivity';
import { isScheduledRunName } from '../../core/domain/workload/launch/scheduledNames';
import type {
  History,
  HistoryFilter,
} from '../../core/storage/history/History';
import type { LiveJob } from './LiveJob';

/** The last results of a page of scheduled jobs, with one query for each kind. */
export async function loadLastRuns(
  history: History,
  jobs: readonly LiveJob[],
  readable: AllowedWorkloads,
): Promise<(job: LiveJob) => JobView['lastRuns']> {
  const toFilters = ({ resource, ownRuns }: LiveJob): HistoryFilter[] => [
    { column: 'cluster', values: [resource.cluster] },
    { column: 'namespace', values: [resource.namespace] },
    { column: 'state', values: ['Completed', 'Failed', 'Rejected'] },
    readable.getFilter(resource) ?? { allOf: [] },
    ownRuns ?? { allOf: [] },
  ];
  const [ofCrons, ofSchedules] = await Promise.all([
    history.listLastResults(
      jobs
        .filter(({ kind }) => kind === 'CronWorkflow')
        .map(job => ({ cronWorkflow: job.name, allOf: toFilters(job) })),
      LAST_RUNS,
    ),
    history.listLastResults(
      jobs
        .filter(({ kind }) => kind === 'Schedule')
        .map(job => ({ allOf: [{ schedule: job.name }, ...toFilters(job)] })),
      LAST_RUNS,
      'name',
    ),
  ]);
  return ({ kind, name, resource, workloads }) => {
    const archived = {
      CronWorkflow: ofCrons.filter(run => run.cronWorkflow === name),
      Schedule: ofSchedules.filter(run => isScheduledRunName(name, run.name)),
      Template: [],
    }[kind].filter(
      ({ cluster, namespace }) =>
        cluster === resource.cluster && namespace === resource.namespace,
    );
    return mergeLastRuns(
      workloads.filter(each => readable.includes(each.resource)),
      archived,
    ).map(({ target: _target, ...run }) => run);
  };
}
