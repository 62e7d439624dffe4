import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useServerQuery } from '../shared/hooks/useServerQuery';
import { type Artifact, listArtifacts, findReport } from './artifacts';

/**
 * Scheduled runs are suffixed with the minutes since the epoch, which exceed 29
 * million. A smaller number may be a date.
 */
const SCHEDULED = /^(.+)-(?:29|[3-9]\d)\d{6}$/;

/** The report of the schedule's completed run before this one. Without a schedule, that of the attempt before. */
export function useEarlierReport(
  { cluster, namespace, name, uid, createdAt, attempts }: WorkloadDetail,
  attempt: number,
): { report: Artifact; at: string } | undefined {
  const { data } = useServerQuery(
    ['report before', uid, attempt],
    async (api, options) => {
      const schedule = SCHEDULED.exec(name)?.[1];
      const environmentRef = { cluster, namespace };
      const ended = { archived: true, state: ['Completed' as const] };
      const query = {
        ...environmentRef,
        ...ended,
        schedule,
        sinceCreation: true,
        createdUntil: createdAt,
      };
      const runs = schedule
        ? (await api.listWorkloads({ ...query, limit: 2 }, options)).items
        : attempts.map(each => ({ ...each, name, uid }));
      const last = runs.find(run =>
        schedule ? run.name !== name : run.attempt < attempt,
      );
      if (!last) return null;
      const workload = { ...environmentRef, name: last.name, uid: last.uid };
      const report = findReport(
        await listArtifacts(api, workload, last.attempt, options),
      );
      return report ? { report, at: last.finishedAt ?? createdAt } : null;
    },
  );
  return data ?? undefined;
}
