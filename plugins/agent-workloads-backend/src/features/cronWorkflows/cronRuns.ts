import {
  hasRunEnded,
  type CronWorkflowView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  toResourceRef,
  type WorkloadRef,
} from '../../core/api/permissions/resource';
import type { AllowedWorkloads } from '../../core/api/permissions/WorkloadPermissions';
import {
  LAST_RUNS,
  mergeLastRuns,
} from '../../core/api/workloads/listPipelineActivity';
import type { LiveWorkload } from '../../core/api/workloads/LiveWorkloads';
import { computeStanding } from '../../core/domain/workload/standing';
import type { History } from '../../core/storage/history/History';
import type { CallContext } from '../../core/wiring/createCoreServices';

/** The last finished runs that are in the cluster, newest first, by the resource ref of their CronWorkflow. */
export type LiveResults = ReadonlyMap<string, readonly LiveWorkload[]>;

export function indexLiveResults(
  { liveWorkloads, clock }: CallContext,
  readable: AllowedWorkloads,
): LiveResults {
  const results = new Map<string, LiveWorkload[]>();
  for (const { source } of liveWorkloads.list.read(clock.now()).newestFirst) {
    const name = source.trigger?.cronWorkflow;
    if (!name || !hasRunEnded(computeStanding(source.status))) continue;
    const key = toResourceRef({ ...source.resource, name });
    const runs = results.get(key) ?? [];
    if (runs.length < LAST_RUNS && readable.includes(source.resource))
      results.set(key, [...runs, source]);
  }
  return results;
}

/** Adds the archive's runs for a whole page, in one query. */
export async function loadLastRuns(
  history: History,
  crons: readonly WorkloadRef[],
  live: LiveResults,
  { filter }: AllowedWorkloads,
): Promise<(cron: WorkloadRef) => CronWorkflowView['lastRuns']> {
  const archived = await history.listLastResults(
    crons.map(({ cluster, namespace, name }) => ({
      cronWorkflow: name,
      allOf: [
        { column: 'cluster', values: [cluster] },
        { column: 'namespace', values: [namespace] },
        { column: 'state', values: ['Completed', 'Failed', 'Rejected'] },
        ...(filter ? [filter] : []),
      ],
    })),
    LAST_RUNS,
  );
  return cron =>
    mergeLastRuns(
      live.get(toResourceRef(cron)) ?? [],
      archived.filter(
        ({ cluster, namespace, cronWorkflow }) =>
          cronWorkflow === cron.name &&
          namespace === cron.namespace &&
          cluster === cron.cluster,
      ),
    ).map(({ target: _target, ...run }) => run);
}
