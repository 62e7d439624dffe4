import type {
  AttemptView,
  ListWorkloadsQuery,
  WorkloadDetail,
  WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useServerQuery } from '../../shared/hooks/useServerQuery';

/** A completed attempt of a run. */
export type GoodRun = { run: WorkloadSummary; attempt: number; date: string };

/**
 * The job's last completed run before this attempt or, if there is none, its newest one. Null if the user can see no
 * such run. It is looked up once, so that the comparison doesn't change while somebody reads it.
 */
export function useLastGoodRun(workload: WorkloadDetail, shown: AttemptView) {
  const key = ['last good run', workload.uid, shown.attempt];
  return useServerQuery(key, async (api, options) => {
    const ownAttempts = workload.attempts.flatMap(
      ({ attempt, state, standing = state, startedAt }) =>
        standing === 'Completed' && attempt !== shown.attempt && startedAt
          ? [{ run: workload, attempt, date: startedAt }]
          : [],
    );
    const findNewest = async (until?: string): Promise<GoodRun | undefined> => {
      const query: ListWorkloadsQuery = {
        ...getJobFilter(workload),
        sinceCreation: true,
        shown: ['Completed'],
        beganUntil: until,
        sort: '-began',
        // One may be this run.
        limit: 2,
      };
      // History lacks a run that has just ended.
      const pages = await Promise.all([
        api.listWorkloads(query, options),
        api.listWorkloads({ ...query, archived: true, maxTotal: 2 }, options),
      ]);
      const others = pages
        .flatMap(({ items }) => items)
        .filter(({ uid }) => uid !== workload.uid)
        .map(run => ({ run, attempt: run.attempt, date: run.beganAt }));
      return [...ownAttempts, ...others]
        .filter(({ date }) => !until || Date.parse(date) <= Date.parse(until))
        .sort((a, b) => Date.parse(b.date) - Date.parse(a.date))[0];
    };
    const start = shown.startedAt ?? workload.beganAt;
    return (await findNewest(start)) ?? (await findNewest()) ?? null;
  });
}

/** A run's job is its CronWorkflow or its schedule. Otherwise it is its template, for the same catalog entity. */
function getJobFilter(workload: WorkloadDetail): ListWorkloadsQuery {
  const { cluster, namespace, schedule, pipeline, target } = workload;
  const cronWorkflow = workload.external?.cronWorkflow;
  if (cronWorkflow) return { cluster, namespace, cronWorkflow };
  if (schedule) return { cluster, namespace, schedule };
  return { cluster, namespace, pipeline: pipeline.name, target };
}
