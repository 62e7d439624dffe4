import { truncate } from '../../core/domain/text';
import { raceWithSignal } from '../../core/runtime/raceWithSignal';
import type { AttemptRecord } from '../../core/storage/history/records';
import type { SentNotification } from './NotificationStore';
import {
  listMentionedUsers,
  type NotificationDraft,
  type Payload,
} from './gateNotifications';
import { neutralizeMarkup } from './neutralizeMarkup';
import type { NotifierContext } from './NotifierContext';

/** The limits of Backstage's notifications table and of a Slack block. */
const MAX_TITLE_LENGTH = 255;
const MAX_DESCRIPTION_LENGTH = 3000;

/**
 * After a crash between sending and recording, the notification is sent again, and Backstage replaces it by its
 * scope.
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
  { title, description = '', ...rest }: Payload,
  entityRef: string[],
  signal: AbortSignal,
): Promise<void> {
  const sending = context.options.notifications.send({
    recipients: { type: 'entity', entityRef },
    payload: {
      ...rest,
      title: truncate(neutralizeMarkup(title), MAX_TITLE_LENGTH),
      description: truncate(
        neutralizeMarkup(description),
        MAX_DESCRIPTION_LENGTH,
      ),
    },
  });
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
