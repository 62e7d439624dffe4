import { createFeature, type Feature } from '../../core/wiring/createFeature';
import { AuthorizedSchedules } from './AuthorizedSchedules';
import { createScheduleController } from './createScheduleController';
import { describeBrokenSchedules } from './describeBrokenSchedules';
import { addScheduleRoutes } from './router';
import { ScheduleWriter } from './ScheduleWriter';
import { ScheduleRunner } from './ScheduleRunner';

/** Launches workloads at set times. */
export function schedulesFeature(): Feature {
  return createFeature({
    deps: [
      'approverValidator',
      'callers',
      'clock',
      'clusters',
      'liveWorkloads',
      'logger',
      'namespacePermissions',
      'permissions',
      'sealer',
      'settings',
      'stops',
      'targets',
      'workloads',
    ],
    init(services, extensions) {
      extensions.addRoutes((router, helpers) =>
        addScheduleRoutes(router, {
          ...helpers,
          workloads: services.workloads,
          schedules: new AuthorizedSchedules(services),
          scheduleWriter: new ScheduleWriter(services),
          scheduleRunner: new ScheduleRunner(services),
        }),
      );
      extensions.addClusterController(store =>
        createScheduleController({ ...services, store }),
      );
      extensions.addPipelineCheck({
        rule: 'breaks-schedule',
        appliesToLaunch: false,
        check: describeBrokenSchedules,
      });
    },
  });
}
