import { AuthorizedSchedules } from './AuthorizedSchedules';
import { createScheduleController } from './createScheduleController';
import { describeBrokenSchedules } from './describeBrokenSchedules';
import { addScheduleRoutes } from './router';
import { ScheduleWriter } from './ScheduleWriter';
import { ScheduleRunner } from './ScheduleRunner';
import type { CoreServices, ExtensionRegistry } from '../../core';

/** Launches workloads at set times. */
export function initSchedules(
  services: CoreServices,
  extensions: ExtensionRegistry,
): void {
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
}
