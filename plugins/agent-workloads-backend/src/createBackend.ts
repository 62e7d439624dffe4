import type { Router } from 'express';
import { initFeatures } from './features';
import {
  type CoreOptions,
  type CoreServices,
  createCoreServices,
} from './core/wiring/createCoreServices';
import type { Signer } from './features/attestation/Signer';
import type { Service } from './core/runtime/Service';
import { ExtensionRegistry } from './core/wiring/ExtensionRegistry';
import { ActionRunner } from './core/execution/ActionRunner';
import {
  type ControllerManager,
  createControllerManager,
} from './core/reconciler/createControllerManager';
import { createGateWaker } from './core/reconciler/createGateWaker';
import { assertEvidenceUnchanged } from './core/api/gates/assertEvidenceUnchanged';
import { createValidationRouter } from './core/api/rest/validation';
import { ApproverCredentials } from './core/execution/ApproverCredentials';
import { WorkloadSignals } from './core/api/read/WorkloadSignals';
import { InventoryEvents } from './core/api/inventory/InventoryEvents';
import { createRouter } from './core/wiring/createRouter';
import { readDatabaseMetrics } from './core/reconciler/metrics/readDatabaseMetrics';
import { scheduleArchiveIndexing } from './core/wiring/scheduleArchiveIndexing';
import { schedulePruning } from './core/wiring/schedulePruning';
import type { StartLimits } from './core/admission/admit';

export interface BackendOptions extends CoreOptions {
  /** Undefined if the config has no signing key. */
  signer: Signer | undefined;
  /** Checks requests against openapi.yaml. Tests check the responses too. */
  validation?: Router;
}

export interface Backend extends Service {
  router: Router;
  services: CoreServices;
  extensions: ExtensionRegistry;
  approverCredentials: ApproverCredentials;
  actionRunner: ActionRunner;
  controllers: ControllerManager;
}

/** Builds every service of the backend. Nothing runs in the background before `start`. */
export function createBackend(options: BackendOptions): Backend {
  const { config, signer, validation = createValidationRouter() } = options;
  const extensions = new ExtensionRegistry();
  const services = createCoreServices(options, extensions, {
    /* eslint-disable @typescript-eslint/no-use-before-define -- The features need the services, so these limits exist only afterwards. */
    budget: start => limits.budget(start),
    batchQueue: start => limits.batchQueue(start),
    /* eslint-enable @typescript-eslint/no-use-before-define */
  });
  const limits: StartLimits = initFeatures(services, extensions, signer);

  const { clusterClients, clock, db, execution, metrics, stops, usage } =
    services;
  const approverCredentials = new ApproverCredentials(clock);
  const actionRunner = new ActionRunner({
    ...services,
    approverCredentials,
    withoutPeople: execution.withoutPeople,
    assertEvidenceUnchanged: (location, early) =>
      assertEvidenceUnchanged(services, location, early),
  });
  const controllers = createControllerManager({
    ...services,
    ...config.reconciler,
    clusters: clusterClients,
    clusterControllers: [
      (store, wake) => stops.createController(store, wake),
      ({ name }, wake) => usage.createRetrier(name, wake),
      (store, wake) => createGateWaker(services, store, wake),
      ...extensions.clusterControllers,
    ],
  });
  const { autoApprovals, gateEvaluations, policyChanges, usageStore } =
    services;
  const pruners = [
    services.launchKeys,
    gateEvaluations,
    policyChanges,
    execution.actionStore,
    execution.requests,
    autoApprovals,
    usageStore,
  ].map(store => (before: Date) => store.prune(before));
  pruners.push(() => services.writeReceipts.prune(clock.now()));
  const background: Array<Partial<Service>> = [
    new WorkloadSignals(services),
    new InventoryEvents(services),
    actionRunner,
    controllers,
    execution.restores,
    stops,
    ...extensions.services,
  ];
  let router: Router | undefined;
  return {
    services,
    extensions,
    approverCredentials,
    actionRunner,
    controllers,
    // Built on first use, because it takes longer than all the services, and many tests never call a route.
    get router() {
      router ??= createRouter(services, {
        extensions,
        approverCredentials,
        validation,
      });
      return router;
    },
    async start() {
      const started = background.map(service => service.start?.());
      metrics.watch({
        clusters: clusterClients,
        health: () => controllers.health(),
        now: () => clock.now(),
      });
      metrics.watchDatabase(() =>
        readDatabaseMetrics(db, clusterClients, clock.now()),
      );
      // Logs a wrong policy address now, not at the first gate.
      void services.policyHealth.read();
      await scheduleArchiveIndexing(services);
      await schedulePruning({
        ...services,
        ...config.history,
        pruners: [...pruners, ...extensions.pruners],
      });
      await Promise.all(started);
    },
    async stop() {
      await Promise.all(background.map(service => service.stop?.()));
      await Promise.all(
        clusterClients.map(({ pipelinePolicies }) => pipelinePolicies.stop()),
      );
    },
  };
}
