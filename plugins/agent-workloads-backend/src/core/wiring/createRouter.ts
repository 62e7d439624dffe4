import type { Router } from 'express';
import PromiseRouter from 'express-promise-router';
import type { CoreServices } from './createCoreServices';
import type { ExtensionRegistry } from './ExtensionRegistry';
import type { ApproverCredentials } from '../execution/ApproverCredentials';
import { createHandlers } from '../api/rest/handlers';
import { addArtifactRoutes } from '../api/rest/artifacts';
import { shortenQuotations } from '../api/rest/bodyLimits';
import { addClusterRoutes } from '../api/rest/clusters';
import { addControlRoutes } from '../api/rest/control';
import { addGateRoutes } from '../api/rest/gates';
import { addLintRoutes } from '../api/rest/lint';
import { addPastGateRoutes } from '../api/rest/pastGates';
import { replayWrites } from '../api/rest/replayWrites';
import { reportHangs } from '../api/rest/reportHangs';
import { addWorkloadRoutes } from '../api/rest/workloads';

/** Puts the routes of the core and of the features together. Only the gates' routes get the approvers' credentials. */
export function createRouter(
  services: CoreServices,
  options: {
    extensions: ExtensionRegistry;
    approverCredentials: ApproverCredentials;
    validation: Router;
  },
): Router {
  const { extensions, approverCredentials, validation } = options;
  const helpers = createHandlers(services);
  const router = PromiseRouter();
  router.use(
    ...extensions.bodyParsers,
    validation,
    reportHangs(services),
    replayWrites(services),
  );
  addClusterRoutes(services, router, helpers);
  addLintRoutes(services, router, helpers);
  addWorkloadRoutes(services, router, helpers);
  addControlRoutes(services, router, helpers);
  addArtifactRoutes(services, router, helpers);
  addGateRoutes({ ...services, approverCredentials }, router, helpers);
  addPastGateRoutes(services, router, helpers);
  for (const addRoutes of extensions.routes) addRoutes(router, helpers);
  router.use(shortenQuotations);
  return router;
}
