import type { Router } from 'express';
import type {
  ListSchedulesQuery,
  ScheduleRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type RouteHelpers,
  parseObjectRefParams,
  getValidatedQuery,
  type AuthorizedWorkloads,
} from '../../core';
import type { AuthorizedSchedules } from './AuthorizedSchedules';
import type { ScheduleWriter } from './ScheduleWriter';
import type { ScheduleRunner } from './ScheduleRunner';

interface Options extends RouteHelpers {
  workloads: AuthorizedWorkloads;
  schedules: AuthorizedSchedules;
  scheduleWriter: ScheduleWriter;
  scheduleRunner: ScheduleRunner;
}

const PATH = '/schedules/:cluster/:namespace/:name';

/** Lists schedules, and lets people create, change and delete them. */
export function addScheduleRoutes(
  router: Router,
  {
    mutate,
    read,
    schedules,
    scheduleWriter,
    scheduleRunner,
    workloads,
  }: Options,
): void {
  router.get(
    '/schedules',
    read((req, caller) =>
      schedules.list(getValidatedQuery<ListSchedulesQuery>(req), caller),
    ),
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
          schedules.describe(
            await scheduleWriter.create(request, caller, key),
            caller,
          ),
        status: 201,
      };
    }),
  );

  router.get(
    PATH,
    read((req, caller) => schedules.get(parseObjectRefParams(req), caller)),
  );

  router.patch(
    PATH,
    mutate(req => ({
      eventId: 'schedule-change',
      act: async caller =>
        schedules.describe(
          await scheduleWriter.update(
            parseObjectRefParams(req),
            req.body,
            caller,
          ),
          caller,
        ),
    })),
  );

  router.post(
    `${PATH}/runs`,
    mutate(req => ({
      eventId: 'schedule-run',
      act: async caller => {
        const key = req.get('Idempotency-Key');
        const ref = parseObjectRefParams(req);
        const run = await scheduleRunner.run(ref, req.body, caller, key);
        return workloads.describe(run, caller);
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
        return scheduleWriter.delete(parseObjectRefParams(req), uid, caller);
      },
    })),
  );
}
