import type { Router } from 'express';
import { addArtifactRoutes } from './artifacts';
import { addClusterRoutes } from './clusters';
import { addControlRoutes } from './control';
import type { CoreRouteOptions } from './CoreRouteOptions';
import { addGateRoutes } from './gates';
import { addLintRoutes } from './lint';
import { addPastGateRoutes } from './pastGates';
import { addWorkloadRoutes } from './workloads';

/** The routes of openapi.yaml that belong to no feature. */
export function addCoreRoutes(router: Router, options: CoreRouteOptions): void {
  addClusterRoutes(router, options);
  addLintRoutes(router, options);
  addWorkloadRoutes(router, options);
  addControlRoutes(router, options);
  addArtifactRoutes(router, options);
  addGateRoutes(router, options);
  addPastGateRoutes(router, options);
}
