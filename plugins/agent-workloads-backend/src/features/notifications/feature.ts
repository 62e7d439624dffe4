import { createFeature, type Feature } from '../../core/wiring/createFeature';
import { NotificationStore } from './NotificationStore';
import { Notifier } from './Notifier';
import { Reminders } from './Reminders';
import { addReminderRoutes } from './router';

/** Notifies approvers about gates, and requesters about results. */
export function notificationsFeature(): Feature {
  return createFeature({
    deps: [
      'artifactStores',
      'artifactTimeoutMs',
      'callers',
      'clock',
      'db',
      'history',
      'liveWorkloads',
      'logger',
      'members',
      'notifications',
      'execution',
      'sealer',
    ],
    init(services, extensions) {
      const options = { ...services, log: new NotificationStore(services.db) };
      extensions.addRoutes((router, helpers) =>
        addReminderRoutes(router, {
          ...helpers,
          reminders: new Reminders(options),
        }),
      );
      extensions.addClusterController(store => new Notifier(store, options));
    },
  });
}
