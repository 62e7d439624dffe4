import type { Router } from 'express';
import type { ScheduleRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { createScheduleController } from './createScheduleController';
import { createScheduleResealer } from './createScheduleResealer';
import { describeBrokenSchedules } from './describeBrokenSchedules';
import type { RouteHelpers } from '../../core/api/rest/handlers';
import {
  getValidatedQuery,
  parseObjectRefParams,
} from '../../core/api/rest/requestParams';
import type { CallOptions } from '../../core/api/callers/CallerResolver';
import { describeLaunched } from '../../core/api/views/describeLaunched';
import type { ScheduleServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { listSchedules, describeSchedule, getSchedule } from './queries';
import { createSchedule, updateSchedule, deleteSchedule } from './commands';
import { runSchedule } from './runSchedule';

/** Launches workloads at set times. */
export function initSchedules(
  services: ScheduleServices,
  extensions: ExtensionRegistry,
): void {
  extensions.addRoutes((router, helpers) =>
    addScheduleRoutes(services, router, helpers),
  );
  extensions.addClusterController(store =>
    createScheduleController({ ...services, store }),
  );
  extensions.addClusterController(store =>
    createScheduleResealer({ ...services, store }),
  );
  extensions.addPipelineCheck({
    rule: 'breaks-schedule',
    appliesToLaunch: false,
    check: describeBrokenSchedules,
  });
}

const PATH = '/schedules/:cluster/:namespace/:name';

function addScheduleRoutes(
  services: ScheduleServices,
  router: Router,
  { mutate, read }: RouteHelpers,
): void {
  const as = (caller: CallOptions) => ({ ...services, ...caller });
  router.get(
    '/schedules',
    read((req, caller) => listSchedules(as(caller), getValidatedQuery(req))),
  );

  router.post(
    '/schedules',
    mutate(req => {
      const request: ScheduleRequest = req.body;
      const { cluster, namespace, name = '', pipeline } = request.launch;
      const key = req.get('Idempotency-Key');
      return {
        eventId: 'schedule-create',
        meta: { cluster, namespace, name, pipeline: pipeline.name },
        act: async caller =>
          describeSchedule(
            as(caller),
            await createSchedule(as(caller), request, key),
          ),
        status: 201,
      };
    }),
  );

  router.get(
    PATH,
    read((req, caller) => getSchedule(as(caller), parseObjectRefParams(req))),
  );

  router.patch(
    PATH,
    mutate(req => ({
      eventId: 'schedule-change',
      act: async caller => {
        const ref = parseObjectRefParams(req);
        const changed = await updateSchedule(as(caller), ref, req.body);
        return describeSchedule(as(caller), changed);
      },
    })),
  );

  router.post(
    `${PATH}/runs`,
    mutate(req => ({
      eventId: 'schedule-run',
      act: async caller => {
        const key = req.get('Idempotency-Key');
        const ref = parseObjectRefParams(req);
        const run = await runSchedule(as(caller), ref, req.body, key);
        return describeLaunched(as(caller), run);
      },
      status: 201,
    })),
  );

  router.delete(
    PATH,
    mutate(req => ({
      eventId: 'schedule-delete',
      act: caller => {
        const { uid } = getValidatedQuery<{ uid: string }>(req);
        return deleteSchedule(as(caller), parseObjectRefParams(req), uid);
      },
    })),
  );
}
