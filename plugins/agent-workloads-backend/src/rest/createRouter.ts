import type { Router } from 'express';
import PromiseRouter from 'express-promise-router';
import { addApprovalRoutes } from './approvals';
import { addArtifactRoutes } from './artifacts';
import { addAttestationRoutes } from './attestations';
import { addClusterRoutes } from './clusters';
import { addControlRoutes } from './control';
import { addEventRoutes } from './events';
import { addGateRoutes } from './gates';
import { createHandlers, type Routes } from './handlers';
import { addLintRoutes } from './lint';
import { addLogRoutes } from './logs';
import { addPastGateRoutes } from './pastGates';
import { addPipelineFormRoutes } from './pipelineForms';
import { addPolicyRoutes } from './policies';
import { addProvisioningRoutes } from './provisioning';
import { addScheduleRoutes } from './schedules';
import { createValidation } from './validation';
import { addWorkloadRoutes } from './workloads';
import type { RouterOptions } from './RouterOptions';

/** The API of openapi.yaml. Requests that do not match it never reach a route. */
export function createRouter(options: RouterOptions): Router {
  const router = PromiseRouter();
  router.use(options.validation ?? createValidation());
  const routes: Routes = { ...options, ...createHandlers(options) };
  addClusterRoutes(router, routes);
  addLintRoutes(router, routes);
  addProvisioningRoutes(router, routes);
  addWorkloadRoutes(router, routes);
  addControlRoutes(router, routes);
  addScheduleRoutes(router, routes);
  addArtifactRoutes(router, routes);
  addAttestationRoutes(router, routes);
  addLogRoutes(router, routes);
  addEventRoutes(router, routes);
  addGateRoutes(router, routes);
  addApprovalRoutes(router, routes);
  addPolicyRoutes(router, routes);
  addPipelineFormRoutes(router, routes);
  addPastGateRoutes(router, routes);
  return router;
}
