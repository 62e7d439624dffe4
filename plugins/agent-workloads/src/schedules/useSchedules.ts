import { useApi } from '@backstage/core-plugin-api';
import type {
  ListCronWorkflowsQuery,
  ListSchedulesQuery,
  ListWorkloadsQuery,
  ScheduleRef,
  ScheduleTiming,
  ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { agentWorkloadsApiRef } from '../api';
import { useLiveQuery, useInvalidate } from '../shared/hooks/useServerQuery';

const ACTIVE_STATES = ['Pending', 'Running', 'Suspended'] as const;

/** One page of schedules, live. */
export function useSchedules(query: ListSchedulesQuery) {
  return useLiveQuery(['schedules', query], (api, options) =>
    api.listSchedules(query, options),
  );
}

/** One schedule, live. */
export function useSchedule(ref: ScheduleRef) {
  const { cluster, namespace, name } = ref;
  return useLiveQuery(['schedule', cluster, namespace, name], (api, options) =>
    api.getSchedule(ref, options),
  );
}

/** One page of CronWorkflows, live. */
export function useCronWorkflows(query: ListCronWorkflowsQuery) {
  return useLiveQuery(['cron workflows', query], (api, options) =>
    api.listCronWorkflows(query, options),
  );
}

/** One CronWorkflow, live. */
export function useCronWorkflow({ cluster, namespace, name }: ScheduleRef) {
  const ref = { cluster, namespace, name };
  return useLiveQuery(['cron workflow', ref], (api, options) =>
    api.getCronWorkflow(ref, options),
  );
}

/** The runs of a schedule or a pipeline, live. The first page starts with those that have not ended. */
export function usePagedRuns(
  query: ListWorkloadsQuery,
  cursor: string | undefined,
) {
  return useLiveQuery(['runs', query, cursor], async (api, options) => {
    const state = [...ACTIVE_STATES];
    const rows = { ...query, sort: '-began' as const, withParameters: true };
    const [current, ended] = await Promise.all([
      api.listWorkloads({ ...rows, state, limit: 100 }, options),
      api.listWorkloads(
        { ...rows, archived: true, cursor, limit: 10 },
        options,
      ),
    ]);
    return {
      ...ended,
      items: cursor ? ended.items : [...current.items, ...ended.items],
      total: current.total + ended.total,
      unlisted: current.total - current.items.length,
    };
  });
}

/** Changes and deletes schedules as the user saw them. */
export function useScheduleActions() {
  const api = useApi(agentWorkloadsApiRef);
  const invalidate = useInvalidate('schedule');
  return {
    async change(schedule: ScheduleView, change: Partial<ScheduleTiming>) {
      const { generation, timing } = schedule;
      const changed = { generation, timing: { ...timing, ...change } };
      await api.changeSchedule(schedule, changed);
      invalidate();
    },
    /** A second call with the same key launches nothing more. */
    run: (schedule: ScheduleView, idempotencyKey: string) =>
      api.runSchedule(
        schedule,
        { generation: schedule.generation },
        { idempotencyKey },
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
