import type { Router } from 'express';
import PromiseRouter from 'express-promise-router';
import { addApprovalRoutes } from '../../../features/requests/router';
import { addArtifactRoutes } from './artifacts';
import { addAttestationRoutes } from '../../../features/attestation/router';
import { addClusterRoutes } from './clusters';
import { addControlRoutes } from './control';
import { addEventRoutes } from '../../../features/logs/eventsRouter';
import { addGateRoutes } from './gates';
import { createHandlers, type Routes } from './handlers';
import { addLintRoutes } from './lint';
import { addLogRoutes } from '../../../features/logs/router';
import { addPastGateRoutes } from './pastGates';
import { addPipelineFormRoutes } from '../../../features/provisioning/pipelineForms';
import { addPolicyRoutes } from '../../../features/policies/router';
import { addProvisioningRoutes } from '../../../features/provisioning/router';
import { addScheduleRoutes } from '../../../features/schedules/router';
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
