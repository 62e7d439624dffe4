import { useApi } from '@backstage/core-plugin-api';
import {
  ApiError,
  type JobDismissal,
  type JobPage,
  type JobRef,
  type ListJobsQuery,
  type ListWorkloadsQuery,
  type ScheduleTiming,
  type ScheduleView,
  type WorkloadState,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { agentWorkloadsApiRef } from '../api';
import {
  followShown,
  useLiveQuery,
  useInvalidate,
  useInvalidateOnChange,
} from '../shared/hooks/useServerQuery';
import { newIdempotencyKey } from '../shared/idempotencyKey';
import { mergeRuns } from './mergeRuns';

const ACTIVE_STATES: WorkloadState[] = ['Pending', 'Running', 'Suspended'];
const ENDED_STATES: WorkloadState[] = ['Completed', 'Failed', 'Rejected'];
/** Enough to see that a job gets slower. */
const RUNS_PER_PAGE = 20;

/** One page of jobs, live. */
export function useJobs(query: ListJobsQuery) {
  return useLiveQuery(
    ['jobs', query],
    (api, options) => api.listJobs(query, options),
    followShown<JobPage>(({ items }) =>
      items.flatMap(({ lastRuns }) => lastRuns),
    ),
  );
}

/** One job with its state, live. Null if there is none. */
export function useJob(
  ref: JobRef,
  live: { enabled?: boolean; poll?: 'main' },
) {
  return useLiveQuery(
    ['job', ref],
    (api, options) =>
      api.getJob(ref, options).catch(error => {
        if (error instanceof ApiError && error.status === 404) return null;
        throw error;
      }),
    live,
  );
}

/** For the job's own page, whose other parts reload when the job changes. */
export function useFollowJob(ref: JobRef, live: { poll?: 'main' }) {
  const query = useJob(ref, live);
  useInvalidateOnChange(
    query.data,
    'runs',
    'schedule',
    'cron workflow',
    'job times',
  );
  return query;
}

/** The scheduled times of the last 30 days. They reload when the job changes. Loads nothing for a template. */
export function useJobTimes({ cluster, namespace, kind, name }: JobRef) {
  const ref = { cluster, namespace, kind, name };
  return useLiveQuery(
    ['job times', ref],
    (api, options) => api.listJobTimes(ref, {}, options),
    { enabled: kind !== 'Template' },
  );
}

/** Dismisses missing times or failed runs of a job. */
export function useDismiss(job: JobRef) {
  const api = useApi(agentWorkloadsApiRef);
  const invalidate = useInvalidate('job', 'jobs', 'job times');
  return async (dismissal: JobDismissal): Promise<void> => {
    await api.dismissJobFailures(job, dismissal);
    invalidate();
  };
}

/** What only a schedule has, live. Loads nothing for other jobs. */
export function useSchedule({ kind, ...ref }: JobRef) {
  return useLiveQuery(
    ['schedule', kind, ref],
    (api, options) => api.getSchedule(ref, options),
    { enabled: kind === 'Schedule' },
  );
}

/** What only a CronWorkflow has, live. Loads nothing for other jobs. */
export function useCronWorkflow({ kind, ...ref }: JobRef) {
  return useLiveQuery(
    ['cron workflow', kind, ref],
    (api, options) => api.getCronWorkflow(ref, options),
    { enabled: kind === 'CronWorkflow' },
  );
}

/**
 * The runs of a job or a pipeline. The first page also has those that the archive doesn't have yet. That takes three
 * requests, so the page polls the job or the pipeline's activity instead, and reloads `runs` when that changes.
 */
export function usePagedRuns(
  scope: ListWorkloadsQuery,
  cursor?: string,
  onlyFailed = false,
) {
  const key = ['runs', scope, cursor, onlyFailed];
  const runs = useLiveQuery(
    key,
    async (api, options) => {
      const rows = {
        ...scope,
        sinceCreation: true,
        sort: '-began' as const,
        withParameters: true,
      };
      const list = (query: ListWorkloadsQuery) =>
        api.listWorkloads({ ...rows, limit: RUNS_PER_PAGE, ...query }, options);
      const none = { items: [], total: 0 };
      const state: WorkloadState[] = onlyFailed ? ['Failed'] : ENDED_STATES;
      const [active, ended, archive] = await Promise.all([
        onlyFailed ? none : list({ state: ACTIVE_STATES, limit: 100 }),
        cursor ? none : list({ state }),
        list({ state, archived: true, cursor }),
      ]);
      const merged = mergeRuns(archive, active.items, ended.items);
      const unlisted = active.total - active.items.length;
      const total =
        archive.total - archive.items.length + merged.length + unlisted;
      return {
        ...archive,
        items: cursor ? archive.items : merged,
        total,
        unlisted,
      };
    },
    {
      isAffectedBy: (uid, data) =>
        data?.items.some(run => run.uid === uid) ?? false,
      isList: true,
      poll: 'never',
      isWaiting: ({ items }, hasSignals) =>
        !hasSignals && items.some(({ phase }) => phase === 'Running'),
    },
  );
  const states = runs.data?.items.map(({ uid, phase }) => `${uid} ${phase}`);
  useInvalidateOnChange(states?.join(), 'job', 'schedule', 'cron workflow');
  return runs;
}

/** Changes and deletes schedules as the user saw them. */
export function useScheduleActions() {
  const api = useApi(agentWorkloadsApiRef);
  const invalidate = useInvalidate('schedule', 'job', 'jobs');
  return {
    async change(schedule: ScheduleView, change: Partial<ScheduleTiming>) {
      const { generation, timing } = schedule;
      const changed = { generation, timing: { ...timing, ...change } };
      await api.changeSchedule(schedule, changed);
      invalidate();
    },
    run: (schedule: ScheduleView) =>
      api.runSchedule(
        schedule,
        { generation: schedule.generation },
        { idempotencyKey: newIdempotencyKey() },
      ),
    async remove(schedule: ScheduleView) {
      const { changed, message } = await api.deleteSchedule(
        schedule,
        schedule.uid,
      );
      if (!changed) throw new Error(message);
    },
  };
}
