import type { Router } from 'express';
import type { RouteHelpers } from '../../core/api/rest/handlers';
import { parseAttemptParams } from '../../core/api/rest/requestParams';
import type { AuthorizedEvents } from './AuthorizedEvents';

interface Options extends RouteHelpers {
  runEvents: AuthorizedEvents;
}

export function addEventRoutes(
  router: Router,
  { read, runEvents }: Options,
): void {
  router.get(
    '/workloads/:cluster/:namespace/:name/attempts/:attempt/events',
    read(async (req, caller) => ({
      items: await runEvents.list(parseAttemptParams(req), caller),
    })),
  );
}
