import { createFeature, type Feature } from '../../core/wiring/createFeature';
import { BatchReader } from '../batches';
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
      'clusters',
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
      extensions.addClusterController(store => new Notifier(store, options));
    },
  });
}
