import type { Router } from 'express';
import type {
  ListSchedulesQuery,
  ScheduleRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { RouteHelpers } from '../../core/api/rest/handlers';
import { objectRef, queryOf } from '../../core/api/rest/requests';
import type { AuthorizedWorkloads } from '../../core/api/workloads/AuthorizedWorkloads';
import type { AuthorizedSchedules } from './AuthorizedSchedules';
import type { ScheduleControl } from './ScheduleControl';
import type { ScheduleRunner } from './ScheduleRunner';

interface Options extends RouteHelpers {
  workloads: AuthorizedWorkloads;
  schedules: AuthorizedSchedules;
  scheduleControl: ScheduleControl;
  scheduleRunner: ScheduleRunner;
}

const PATH = '/schedules/:cluster/:namespace/:name';

/** Lists schedules, and lets people create, change and delete them. */
export function addScheduleRoutes(
  router: Router,
  {
    change,
    read,
    schedules,
    scheduleControl,
    scheduleRunner,
    workloads,
  }: Options,
): void {
  router.get(
    '/schedules',
    read((req, caller) =>
      schedules.list(queryOf<ListSchedulesQuery>(req), caller),
    ),
  );

  router.post(
    '/schedules',
    change(req => {
      const request: ScheduleRequest = req.body;
      const { cluster, namespace, name = '', pipeline } = request.launch;
      const key = req.get('Idempotency-Key');
      return {
        eventId: 'schedule-create',
        meta: { cluster, namespace, name, pipeline: pipeline.name },
        act: async caller =>
          schedules.describe(
            await scheduleControl.create(request, caller, key),
            caller,
          ),
        status: 201,
      };
    }),
  );

  router.get(
    PATH,
    read((req, caller) => schedules.get(objectRef(req), caller)),
  );

  router.patch(
    PATH,
    change(req => ({
      eventId: 'schedule-change',
      act: async caller =>
        schedules.describe(
          await scheduleControl.change(objectRef(req), req.body, caller),
          caller,
        ),
    })),
  );

  router.post(
    `${PATH}/runs`,
    change(req => ({
      eventId: 'schedule-run',
      act: async caller => {
        const key = req.get('Idempotency-Key');
        const ref = objectRef(req);
        const run = await scheduleRunner.run(ref, req.body, caller, key);
        return workloads.describe(run, caller);
      },
      status: 201,
    })),
  );

  router.delete(
    PATH,
    change(req => ({
      eventId: 'schedule-delete',
      act: caller => {
        const { uid } = queryOf<{ uid: string }>(req);
        return scheduleControl.delete(objectRef(req), uid, caller);
      },
    })),
  );
}
