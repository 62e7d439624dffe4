import type { Router } from 'express';
import type { RouteHelpers } from '../../core/api/rest/handlers';
import { attemptRef } from '../../core/api/rest/requests';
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
      items: await runEvents.list(attemptRef(req), caller),
    })),
  );
}
