import type { Router } from 'express';
import PromiseRouter from 'express-promise-router';
import type { CoreServices } from './createCoreServices';
import type { ExtensionRegistry } from './ExtensionRegistry';
import type { ApproverCredentials } from '../execution/ApproverCredentials';
import { createHandlers } from '../api/rest/handlers';
import { addCoreRoutes } from '../api/rest/addCoreRoutes';
import { AuthorizedApprovals } from '../api/gates/AuthorizedApprovals';
import { AuthorizedObjections } from '../api/gates/AuthorizedObjections';
import { AuthorizedContinuations } from '../api/gates/AuthorizedContinuations';
import { PastGates } from '../api/gates/PastGates';

/** Puts the routes of the core and of the features together. Only the core's routes get the approvers' credentials. */
export function createRouter(
  services: CoreServices,
  options: {
    extensions: ExtensionRegistry;
    approverCredentials: ApproverCredentials;
    validation: Router;
  },
): Router {
  const { extensions, approverCredentials, validation } = options;
  const deciding = { ...services, approverCredentials };
  const helpers = createHandlers(services);
  const router = PromiseRouter();
  router.use(...extensions.bodyParsers, validation);
  addCoreRoutes(router, {
    ...services,
    ...helpers,
    approvals: new AuthorizedApprovals(deciding),
    objections: new AuthorizedObjections(services),
    continuations: new AuthorizedContinuations(deciding),
    pastGates: new PastGates(services),
  });
  for (const addRoutes of extensions.routes) addRoutes(router, helpers);
  return router;
}
