import type { Router } from 'express';
import { getGateReport, listDecidedGates } from '../gates/decidedGates';
import type { CoreServices } from '../../wiring/createCoreServices';
import type { HttpCaller, RouteHelpers } from './handlers';
import { getValidatedQuery } from './requestParams';

/** How gates ended. */
export function addPastGateRoutes(
  services: CoreServices,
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
