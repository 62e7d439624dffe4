import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findLastingBlocker } from '../../core/domain/workload/blockedStep';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { isLongFinished } from './listAttemptsToNotify';
import type { NotifierOptions } from './NotifierContext';
import { BLOCKED_CONTENT } from './notifyBlockedStep';
import { MAX_EVENT_AGE_MS, subtractMs } from './timing';

/** Deletes the records of notifications that can't become due again. Age alone doesn't tell: a run can take weeks. */
export async function pruneNotifications(
  store: ClusterStore,
  { log, clock }: Pick<NotifierOptions, 'log' | 'clock'>,
): Promise<void> {
  const { workloads } = store;
  if (!workloads.synced) return;
  // Keeps them twice as long as needed, to allow for clock skew.
  const earlier = subtractMs(clock.now(), MAX_EVENT_AGE_MS);
  const before = subtractMs(earlier, MAX_EVENT_AGE_MS);
  // The blocked runs of a batch share one record, which may belong to a workload that is gone.
  const withBlockedBatch = new Set(
    workloads
      .list()
      .filter(({ metadata }) => metadata.labels?.[LABELS.batch])
      .filter(({ status }) => !status?.finishedAt && findLastingBlocker(status))
      .map(({ metadata }) => metadata.namespace),
  );
  await log.prune(store.clusterUid, before, (ref, content) => {
    if (store.resolve(ref.namespace, ['workloads']).problem) return true;
    if (content === BLOCKED_CONTENT && withBlockedBatch.has(ref.namespace))
      return true;
    const workload = workloads.get(ref);
    return workload !== undefined && !isLongFinished(workload, earlier);
  });
}
