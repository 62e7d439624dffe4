import type { Router } from 'express';
import type { PastGatesQuery } from '../gates/PastGates';
import type { CoreRouteOptions } from './CoreRouteOptions';
import { getValidatedQuery } from './requestParams';

/** How gates ended. */
export function addPastGateRoutes(
  router: Router,
  { pastGates, read }: CoreRouteOptions,
): void {
  router.get(
    '/gates/decided',
    read((req, caller) =>
      pastGates.list(getValidatedQuery<PastGatesQuery>(req), caller),
    ),
  );

  router.get(
    '/gates/report',
    read((req, caller) =>
      pastGates.report(getValidatedQuery<{ days: number }>(req).days, caller),
    ),
  );
}
