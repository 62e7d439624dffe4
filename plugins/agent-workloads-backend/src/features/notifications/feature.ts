import { BatchReader } from '../batches';
import { NotificationStore } from './NotificationStore';
import { Notifier } from './Notifier';
import { remindBatchApprovers } from './remindBatchApprovers';
import { Reminders } from './Reminders';
import { addReminderRoutes } from './router';
import type { NotificationServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';

/** Notifies approvers about gates, and requesters about results. */
export function initNotifications(
  services: NotificationServices,
  extensions: ExtensionRegistry,
): void {
  const options = {
    ...services,
    log: new NotificationStore(services.db),
    batches: new BatchReader(services),
  };
  extensions.addRoutes((router, helpers) =>
    addReminderRoutes(router, {
      ...helpers,
      reminders: new Reminders(options),
    }),
  );
  extensions.addRoutes((router, { mutate }) =>
    router.post(
      '/batches/:id/gates/reminders',
      mutate(({ params: { id = '' } }) => ({
        eventId: 'gate-remind',
        severityLevel: 'low',
        act: caller => remindBatchApprovers({ ...options, ...caller }, id),
      })),
    ),
  );
  extensions.addClusterController(store => new Notifier(store, options));
}
