import type { Router } from 'express';
import { getGateReport, listDecidedGates } from '../gates/decidedGates';
import type { RestServices } from './services';
import type { HttpCaller, RouteHelpers } from './handlers';
import { getValidatedQuery } from './requestParams';

/** How gates ended. */
export function addPastGateRoutes(
  services: RestServices,
  router: Router,
  { read }: RouteHelpers,
): void {
  const as = (caller: HttpCaller) => ({ ...services, ...caller });
  router.get(
    '/gates/decided',
    read((req, caller) => listDecidedGates(as(caller), getValidatedQuery(req))),
  );

  router.get(
    '/gates/report',
    read((req, caller) =>
      getGateReport(as(caller), getValidatedQuery<{ days: number }>(req).days),
    ),
  );
}
