import type { RequestHandler } from 'express';
import type { PipelineCheck } from '../api/inventory/PipelineCheck';
import type { AutoApprovalLedger } from '../reconciler/AutoApprovalLedger';
import type { TargetResolver } from '../reconciler/resolveTarget';
import type { UsageSource } from '../reconciler/UsageSource';
import type { Service } from '../runtime/Service';
import type { RequestSource } from '../storage/runFiles/RequestFiles';
import type { ExtensionPoints } from './createFeature';
import type { StopSource } from '../reconciler/StopSource';

type Added<Point extends keyof ExtensionPoints> = Array<
  Parameters<ExtensionPoints[Point]>[0]
>;

/** Collects what the features add. Core services are created first, so they read it only when they are called. */
export class ExtensionRegistry {
  readonly routes: Added<'addRoutes'> = [];
  readonly bodyParsers: RequestHandler[] = [];
  readonly services: Array<Partial<Service>> = [];
  readonly clusterControllers: Added<'addClusterController'> = [];
  readonly startGuards: Added<'addStartGuard'> = [];
  readonly pruners: Added<'addPruner'> = [];
  readonly pipelineChecks: PipelineCheck[] = [];
  autoApprovalLedger: AutoApprovalLedger | undefined;
  #targetResolver: TargetResolver | undefined;
  #requestSource: RequestSource | undefined;
  #stopSource: StopSource | undefined;

  /** Without a source, nothing is stopped. */
  readonly stops: StopSource = {
    getCached: async target =>
      this.#stopSource?.getCached(target) ?? { periods: [] },
    read: async target => this.#stopSource?.read(target) ?? { periods: [] },
  };
  #usageSource: UsageSource | undefined;

  /** Without a source, no run has usage. */
  readonly usage: UsageSource = {
    observe: async (...args) => this.#usageSource?.observe(...args) ?? {},
    get: async (...args) => this.#usageSource?.get(...args),
  };

  /** Without a source, no request has content, so its gate can't be approved. */
  readonly requestSource: RequestSource = {
    getContent: async key => this.#requestSource?.getContent(key),
    recordDeletion: async (...args) =>
      this.#requestSource?.recordDeletion(...args),
  };

  /** Without a resolver, no run of a pipeline with a target starts. */
  readonly targets: TargetResolver = {
    resolve: (...args) => this.#getTargetResolver().resolve(...args),
    checkOwner: (...args) => this.#getTargetResolver().checkOwner(...args),
  };

  #getTargetResolver(): TargetResolver {
    if (!this.#targetResolver) throw new Error('no feature resolves targets');
    return this.#targetResolver;
  }

  readonly points: ExtensionPoints = {
    addRoutes: add => this.routes.push(add),
    addBodyParser: parser => this.bodyParsers.push(parser),
    addService: service => this.services.push(service),
    addClusterController: create => this.clusterControllers.push(create),
    addStartGuard: guard => this.startGuards.push(guard),
    addPruner: prune => this.pruners.push(prune),
    addPipelineCheck: check => this.pipelineChecks.push(check),
    setStopSource: source => {
      this.#stopSource = source;
    },
    setTargetResolver: resolver => {
      this.#targetResolver = resolver;
    },
    setUsageSource: source => {
      this.#usageSource = source;
    },
    setRequestSource: source => {
      this.#requestSource = source;
    },
    setAutoApprovalLedger: ledger => {
      this.autoApprovalLedger = ledger;
    },
  };
}
