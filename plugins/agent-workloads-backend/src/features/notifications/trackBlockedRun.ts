import { toKubeTimestamp } from '../../core/domain/time';
import { findBlockerOtherThanLock } from '../../core/domain/workload/blockedStep';
import { isExternalRun } from '../../core/domain/workload/externalRun';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import type { AttemptRecord } from '../../core/storage/history/records';
import { buildNotificationScope } from './gateNotifications';
import type { SentNotification } from './NotificationStore';
import type { NotifierContext } from './NotifierContext';
import { workloadExists } from './readAttempt';
import { recordSent } from './sendNotification';
import { toPublicText } from './toPublicText';
import { recordForJob } from './recordForJob';

/** Long enough for an autoscaler to add a node. */
const BLOCKED_MINUTES = 15;

/**
 * Counts a job as failing once one of its outside runs has been blocked for a while. Neither Argo nor the status says
 * since when, so an open entry in the log of notifications has that time. Returns the times at which to look again.
 */
export async function trackBlockedRun(
  context: NotifierContext,
  run: AttemptRecord,
  sent: readonly SentNotification[],
): Promise<number[]> {
  const { store, options } = context;
  const { workloadUid, attempt, namespace } = run;
  const connection = getConnection(store, namespace);
  if (!isExternalRun(run) || !connection?.showAllRuns) return [];
  if (!run.ended && !workloadExists(context, run)) return [];
  const scope = buildNotificationScope(
    'blockedSince',
    workloadUid,
    `${attempt}`,
  );
  const entry = sent.find(
    each => each.scope === scope && each.people.length > 0,
  );
  // The archive isn't updated when only a condition changes.
  const { status } = store.workloads.get(run) ?? {};
  const blocker = run.ended ? undefined : findBlockerOtherThanLock(status);
  if (blocker === undefined) {
    if (entry) await recordSent(context, run, { ...entry, people: [] });
    return [];
  }
  const now = options.clock.now();
  const since = entry?.content ?? now.toISOString();
  if (!entry)
    await recordSent(context, run, {
      scope,
      content: since,
      people: [connection.owner],
    });
  const dueAt = Date.parse(since) + BLOCKED_MINUTES * 60_000;
  if (now.getTime() < dueAt) return [dueAt];
  await recordForJob(context, run, {
    outcome: 'failure',
    // With the current time, a run that stays blocked would undo each recovery.
    at: toKubeTimestamp(new Date(dueAt)),
    isBlocked: true,
    reason: `A run has been blocked for ${BLOCKED_MINUTES} minutes. ${toPublicText(
      run,
      blocker,
      status,
    )}`,
  });
  return [];
}
