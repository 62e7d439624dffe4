import type { Router } from 'express';
import PromiseRouter from 'express-promise-router';
import { AuthorizedApprovals } from '../api/gates';
import { AuthorizedObjections } from '../api/gates/AuthorizedObjections';
import { AuthorizedContinuations } from '../api/gates/AuthorizedContinuations';
import { canRunActionNow } from '../api/gates/canRunAction';
import { PastGates } from '../api/gates/PastGates';
import { InventoryEvents } from '../api/inventory/InventoryEvents';
import { addCoreRoutes } from '../api/rest/addCoreRoutes';
import { createHandlers } from '../api/rest/handlers';
import { createValidationRouter } from '../api/rest/validation';
import { WorkloadSignals } from '../api/workloads/WorkloadSignals';
import { ActionRunner } from '../execution/ActionRunner';
import type { ExecutionServices } from '../execution/ExecutionServices';
import { ApproverCredentials } from '../execution/ApproverCredentials';
import { ObjectionStore } from '../storage/ObjectionStore';
import { createCoreServices, type CoreOptions } from './createCoreServices';
import type { Feature } from './createFeature';
import { ExtensionRegistry } from './ExtensionRegistry';
import { toStopTarget } from '../reconciler/StopSource';

export interface ApiOptions extends CoreOptions {
  features: readonly Feature[];
  /** For tests, which check responses too. */
  validation?: Router;
}

/** The parts of the backend that run on every replica, and what the features added for the controllers. */
export interface Api {
  router: Router;
  signals: WorkloadSignals;
  inventory: InventoryEvents;
  actionRunner: ActionRunner;
  execution: ExecutionServices;
  extensions: ExtensionRegistry;
}

/** Creates the core services, initializes the features, and puts their routes together. */
export function createApi({
  features,
  validation = createValidationRouter(),
  ...options
}: ApiOptions): Api {
  const extensions = new ExtensionRegistry();
  const services = createCoreServices(options, extensions);
  for (const feature of features) feature.init(services, extensions.points);

  // Features never get the approvers' credentials.
  const approverCredentials = new ApproverCredentials(services.clock);
  const helpers = createHandlers(services);
  const router = PromiseRouter();
  router.use(...extensions.bodyParsers, validation);
  addCoreRoutes(router, {
    ...services,
    ...helpers,
    pipelineChecks: extensions.pipelineChecks,
    approvals: new AuthorizedApprovals({ ...services, approverCredentials }),
    objections: new AuthorizedObjections({
      ...services,
      objections: new ObjectionStore(services.db),
    }),
    continuations: new AuthorizedContinuations({
      ...services,
      approverCredentials,
    }),
    pastGates: new PastGates(services),
  });
  for (const addRoutes of extensions.routes) addRoutes(router, helpers);
  return {
    router,
    signals: new WorkloadSignals(services),
    inventory: new InventoryEvents(services),
    actionRunner: new ActionRunner({
      ...services,
      approverCredentials,
      withoutPeople: services.approvalsConfig.withoutPeople,
      isOpen: start => canRunActionNow(services.liveWorkloads, start),
      async findStop(gate) {
        const live = await services.liveWorkloads.read(gate);
        const target = live && toStopTarget(gate.cluster, live.workload);
        return services.stops.read(target ?? { ...gate, pipeline: '' });
      },
    }),
    execution: services.execution,
    extensions,
  };
}
