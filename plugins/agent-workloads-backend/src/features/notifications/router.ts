import type { Router } from 'express';
import type { RouteHelpers } from '../../core/api/rest/handlers';
import { parseWorkloadParams } from '../../core/api/rest/requestParams';
import type { Reminders } from './Reminders';

export function addReminderRoutes(
  router: Router,
  { mutate, reminders }: RouteHelpers & { reminders: Pick<Reminders, 'send'> },
): void {
  router.post(
    '/workloads/:cluster/:namespace/:name/gates/:nodeId/reminders',
    mutate(req => {
      const { nodeId = '' } = req.params;
      return {
        eventId: 'gate-remind',
        severityLevel: 'low',
        act: caller =>
          reminders.send({ ...parseWorkloadParams(req), nodeId }, caller),
      };
    }),
  );
}
