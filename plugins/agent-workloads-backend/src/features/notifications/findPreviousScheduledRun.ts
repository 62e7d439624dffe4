import { isScheduledRunName } from '../../core/domain/workload/launch/scheduledNames';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { findOwnRuns } from '../../core/kube/findJobOrigin';
import type { History } from '../../core/storage/history/History';
import type { AttemptRecord } from '../../core/storage/history/records';
import type { ScheduleHistory } from './buildResultNotification';

/** Undefined unless a schedule launched the run. Later attempts are started by a person, who waits for the result. */
export async function findPreviousScheduledRun(
  run: AttemptRecord,
  history: Pick<History, 'list' | 'get'>,
  store: ClusterStore,
): Promise<ScheduleHistory | undefined> {
  const { cluster, namespace, name, attempt, createdAt } = run;
  const schedule = name.slice(0, name.lastIndexOf('-'));
  if (attempt > 1 || !isScheduledRunName(schedule, name)) return undefined;
  const { items } = await history.list({
    filter: {
      allOf: [
        { column: 'cluster', values: [cluster] },
        { column: 'namespace', values: [namespace] },
        { schedule },
        findOwnRuns(store, { namespace, schedule }) ?? { allOf: [] },
        { createdUntil: createdAt },
        { not: { column: 'name', values: [name] } },
        { column: 'state', values: ['Completed', 'Failed', 'Rejected'] },
        { not: { column: 'shown', values: ['Stopped'] } },
      ],
    },
    sort: '-created',
    limit: 1,
    maxTotal: 1,
  });
  const [before] = items;
  // A retry that ended after this run must not turn its failure into news.
  const wasRepeatedLater =
    before &&
    before.attempt > 1 &&
    run.finishedAt &&
    (before.finishedAt ?? '') > run.finishedAt;
  if (!wasRepeatedLater) return { before };
  const { clusterUid, workloadUid } = before;
  const first = await history.get({ clusterUid, workloadUid, attempt: 1 });
  return { before: first ?? before };
}
