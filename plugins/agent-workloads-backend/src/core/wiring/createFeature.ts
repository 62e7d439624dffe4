import type { RequestHandler, Router } from 'express';
import type { PipelineCheck } from '../api/inventory/PipelineCheck';
import type { RouteHelpers } from '../api/rest/handlers';
import type { ClusterStore } from '../kube/ClusterStore';
import type { AutoApprovalLedger } from '../reconciler/AutoApprovalLedger';
import type { StartGuard, WakeWorkloads } from '../reconciler/startGuards';
import type { TargetResolver } from '../reconciler/resolveTarget';
import type { UsageSource } from '../reconciler/UsageSource';
import type { Service } from '../runtime/Service';
import type { RequestSource } from '../storage/runFiles/RequestFiles';
import type { CoreServices } from './createCoreServices';
import type { StopSource } from '../reconciler/StopSource';

/** How a feature plugs into the core. These are internal, so they can change with every release. */
export interface ExtensionPoints {
  /** The routes only get requests that match openapi.yaml. */
  addRoutes(add: (router: Router, helpers: RouteHelpers) => void): void;
  /** Runs before the validation, for a route that must read the bytes of its body itself. */
  addBodyParser(parser: RequestHandler): void;
  /** Runs on every replica. */
  addService(service: Partial<Service>): void;
  /** Runs for each cluster while this replica is its leader. It can be started again after it was stopped. */
  addClusterController(
    create: (store: ClusterStore, wake: WakeWorkloads) => Service,
  ): void;
  /** Can keep an attempt Pending, and does so if it throws. A cluster controller's `wake` has it asked again. */
  addStartGuard(guard: StartGuard): void;
  /** Deletes what is older than `history.retention`, after the archive was pruned. */
  addPruner(prune: (before: Date) => Promise<void>): void;
  addPipelineCheck(check: PipelineCheck): void;
  setStopSource(source: StopSource): void;
  setTargetResolver(resolver: TargetResolver): void;
  setUsageSource(source: UsageSource): void;
  setRequestSource(source: RequestSource): void;
  setAutoApprovalLedger(ledger: AutoApprovalLedger): void;
}

export interface Feature {
  init(services: CoreServices, extensions: ExtensionPoints): void;
}

/** Defines a feature. It receives only the services that it names in `deps`. */
export function createFeature<Name extends keyof CoreServices>(options: {
  deps: readonly Name[];
  init(services: Pick<CoreServices, Name>, extensions: ExtensionPoints): void;
}): Feature {
  return {
    init(services, extensions) {
      const named = options.deps.map(name => [name, services[name]]);
      options.init(Object.fromEntries(named), extensions);
    },
  };
}
