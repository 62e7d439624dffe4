import { raceWithSignal } from '../../core/runtime/raceWithSignal';
import type { AttemptRecord } from '../../core/storage/history/records';
import type { Payload } from '../../core/wiring/NotificationSender';
import type { SentNotification } from './NotificationStore';
import {
  listMentionedUsers,
  type NotificationDraft,
} from './gateNotifications';
import type { NotifierContext } from './NotifierContext';

/**
 * Sends a notification about a run, and records it. After a crash in between, it is sent again, and Backstage replaces
 * it by its scope.
 */
export async function sendNotification(
  context: NotifierContext,
  run: AttemptRecord,
  { scope, content, payload }: NotificationDraft,
  entityRef: string[],
  people: string[],
  signal: AbortSignal,
): Promise<void> {
  const names = await context.options.members.loadDisplayNames(
    listMentionedUsers(run),
  );
  await deliverNotification(
    context,
    { ...payload(names), scope },
    entityRef,
    signal,
  );
  await recordSent(context, run, { scope, content, people });
}

/** Sends a notification without recording it. */
export async function deliverNotification(
  context: NotifierContext,
  payload: Payload,
  to: string[],
  signal: AbortSignal,
): Promise<void> {
  const sending = context.options.notifications.send({ to, ...payload });
  await raceWithSignal(sending, signal);
  context.onSent();
}

export async function recordSent(
  context: NotifierContext,
  { workloadUid, attempt, namespace, name }: AttemptRecord,
  sent: Pick<SentNotification, 'scope' | 'content' | 'people'>,
): Promise<void> {
  const { log, clock } = context.options;
  await log.put(
    context.store.clusterUid,
    { namespace, name },
    { ...sent, workloadUid, attempt },
    clock.now(),
  );
}
