import { findLastingBlocker } from '../../core/domain/workload/blockedStep';
import { isExternalRun } from '../../core/domain/workload/externalRun';
import type { AttemptRecord } from '../../core/storage/history/records';
import type { BatchRecord } from '../batches';
import {
  buildNotificationScope,
  buildWorkloadLink,
  formatNotificationTitle,
  type NotificationDraft,
} from './gateNotifications';
import type { SentNotification } from './NotificationStore';
import type { NotifierContext } from './NotifierContext';
import { workloadExists } from './readAttempt';
import { getRequesterOrOwner } from './recipients';
import { recordSent, sendNotification } from './sendNotification';
import { toPublicText } from './toPublicText';

export const BLOCKED_CONTENT = 'blocked';

/** Notifies once for each cause that keeps a step from starting until a person acts. */
export async function notifyBlockedStep(
  context: NotifierContext,
  run: AttemptRecord,
  batch: BatchRecord | undefined,
  sent: readonly SentNotification[],
  signal: AbortSignal,
): Promise<void> {
  if (run.ended) {
    for (const entry of sent.filter(one => isOpenEntry(one, run)))
      await recordSent(context, run, { ...entry, people: [] });
    return;
  }
  // The archive isn't updated when only a condition changes.
  const { status } = context.store.workloads.get(run) ?? {};
  if (!workloadExists(context, run) || status?.attempt !== run.attempt) return;
  const blocker = findLastingBlocker(status);
  const recipient = getRequesterOrOwner(context.store, run);
  if (!blocker || !recipient || isExternalRun(run)) return;
  const isAfterGate = status.gates?.some(({ state }) => state === 'Approved');
  // The runs of a batch share their pipeline, and so its problems.
  const scope = buildNotificationScope(
    BLOCKED_CONTENT,
    batch?.id ?? run.workloadUid,
    `${run.attempt}`,
    isAfterGate ? 'after' : 'before',
    recipient,
    blocker.cause,
  );
  if (await context.options.log.has(scope)) return;
  const draft: NotificationDraft = {
    scope,
    content: BLOCKED_CONTENT,
    payload: () => ({
      link: buildWorkloadLink(run),
      topic: 'run-result',
      severity: 'high',
      title: formatNotificationTitle('A step can’t start', run),
      description: toPublicText(run, blocker.message, status),
    }),
  };
  // An entry with people isn't pruned, however long the step waits.
  await sendNotification(context, run, draft, [recipient], [recipient], signal);
}

function isOpenEntry(
  { content, people, workloadUid, attempt }: SentNotification,
  run: AttemptRecord,
): boolean {
  return (
    content === BLOCKED_CONTENT &&
    people.length > 0 &&
    workloadUid === run.workloadUid &&
    attempt === run.attempt
  );
}
