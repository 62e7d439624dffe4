import type {
  JobRef,
  ListJobTimesQuery,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useApi } from '@backstage/core-plugin-api';
import { agentWorkloadsApiRef } from '../../api';
import {
  useInvalidate,
  useInvalidateOnChange,
  useLiveQuery,
  useServerQuery,
} from '../../shared/hooks/useServerQuery';

export type CronRef = Omit<JobRef, 'kind'>;

/** The queries that show a backfill's effects. */
const BACKFILL_QUERIES = ['job', 'job times', 'cron workflow', 'runs'] as const;

/** The latest backfill of a CronWorkflow, live. Null if it has none. */
export function useLatestBackfill({ cluster, namespace, name }: CronRef) {
  const ref = { cluster, namespace, name };
  return useLiveQuery(
    ['backfill', ref],
    async (api, options) =>
      (await api.listCronWorkflowBackfills(ref, options)).items[0] ?? null,
    { isWaiting: backfill => backfill !== null && !backfill.finishedAt },
  );
}

/** For the job's page, whose other parts reload when a time starts or ends. */
export function useFollowBackfill(cron: CronRef) {
  const query = useLatestBackfill(cron);
  const states = query.data?.times.map(({ state }) => state);
  useInvalidateOnChange(states?.join(), ...BACKFILL_QUERIES);
  return query;
}

export function useStopBackfill({ cluster, namespace, name }: CronRef) {
  const api = useApi(agentWorkloadsApiRef);
  const invalidate = useInvalidate('backfill');
  return async (id: string): Promise<void> => {
    await api.stopCronWorkflowBackfill({ cluster, namespace, name, id });
    invalidate();
  };
}

export function useRunPreview({ cluster, namespace, name }: CronRef) {
  const ref = { cluster, namespace, name };
  return useServerQuery(['run preview', ref], (api, options) =>
    api.previewCronWorkflowRun(ref, options),
  );
}

/** The times to choose from. They are loaded once, so that the list doesn't change before it is confirmed. */
export function useOfferedTimes(
  { cluster, namespace, name }: CronRef,
  range: ListJobTimesQuery | undefined,
) {
  const ref = { cluster, namespace, name, kind: 'CronWorkflow' } as const;
  return useServerQuery(
    ['offered times', ref, range],
    (api, options) => api.listJobTimes(ref, range ?? {}, options),
    { enabled: range !== undefined },
  );
}
