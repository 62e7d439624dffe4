import { hasRunEnded } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { SubjectResult } from '../../core/domain/job/subjects';
import { computeStanding } from '../../core/domain/workload/standing';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { Backfill } from './Backfill';
import type { BackfillServices } from './services';

/** What others have done about a time while it waited. A run that is still active may yet repair it. */
export async function findOtherWork(
  services: BackfillServices,
  store: ClusterStore,
  { cron, createdAt, dismissed = [] }: Backfill,
  time: string,
): Promise<{ activeRun?: string; isSettled?: boolean }> {
  const { liveWorkloads, clock } = services;
  const runs = liveWorkloads.list
    .read(clock.now())
    .newestFirst.map(({ source }) => source)
    .filter(
      live =>
        live.store === store &&
        live.scheduledTime === time &&
        live.resource.namespace === cron.namespace &&
        live.trigger?.cronWorkflow === cron.name,
    );
  const active = runs.find(live => !hasRunEnded(computeStanding(live.status)));
  if (active) return { activeRun: active.resource.name };
  const isNew = (at = '') => Date.parse(at) > Date.parse(createdAt);
  const [result] = await listResults(services, store, cron, time);
  return {
    isSettled:
      (result?.state === 'Dismissed' && !dismissed.includes(time)) ||
      (result?.state === 'Succeeded' && isNew(result.at)) ||
      // The job gets a run's result a moment after its end.
      runs.some(
        ({ state, status: { finishedAt = '' } }) =>
          state === 'Completed' &&
          isNew(finishedAt) &&
          finishedAt > (result?.at ?? ''),
      ),
  };
}

export async function listDismissedTimes(
  services: BackfillServices,
  store: ClusterStore,
  cron: Backfill['cron'],
): Promise<string[]> {
  const results = await listResults(services, store, cron);
  return results.flatMap(({ state, subject }) =>
    state === 'Dismissed' ? subject : [],
  );
}

function listResults(
  { jobs }: BackfillServices,
  { clusterUid }: ClusterStore,
  { namespace, name, uid }: Backfill['cron'],
  time?: string,
): Promise<SubjectResult[]> {
  return jobs.subjects.listTimes(
    { clusterUid, namespace, kind: 'CronWorkflow', name, uid },
    { from: time, until: time },
  );
}
