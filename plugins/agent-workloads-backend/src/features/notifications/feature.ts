import { createFeature, type Feature } from '../../core/wiring/createFeature';
import { NoticeLog } from './NoticeLog';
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
      'live',
      'logger',
      'members',
      'notifications',
      'portal',
      'sealer',
      'settings',
    ],
    init(services, extensions) {
      const options = {
        ...services,
        log: new NoticeLog(services.db),
        timeZone: services.settings.timeZone ?? 'UTC',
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
