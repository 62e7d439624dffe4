import type { RequestHandler, Router } from 'express';
import type { RouteHelpers } from '../api/rest/handlers';
import type { ClusterStore } from '../kube/ClusterStore';
import type { Service } from '../runtime/Service';
import type { EnvironmentSource } from '../api/inventory/Environments';
import type { PipelineCheck } from '../api/inventory/PipelineCheck';
import type { ReplacementSource } from '../api/read/withReplacement';
import type { AuthorSource } from '../api/callers/findAuthors';
import type { RelatedWorkloadSource } from '../reconciler/relatedWorkloads';
import type { DefaultsSource } from '../reconciler/findEarlierValues';
import type { WakeWorkloads } from '../admission/admission';

type AddRoutes = (router: Router, helpers: RouteHelpers) => void;
type CreateController = (store: ClusterStore, wake: WakeWorkloads) => Service;
type Prune = (before: Date) => Promise<void>;

/** How a feature plugs into the core. This is internal, so it can change with every release. */
export class ExtensionRegistry {
  readonly routes: AddRoutes[] = [];
  readonly bodyParsers: RequestHandler[] = [];
  readonly services: Array<Partial<Service>> = [];
  readonly clusterControllers: CreateController[] = [];
  readonly pruners: Prune[] = [];
  readonly pipelineChecks: PipelineCheck[] = [];
  readonly authorSources: AuthorSource[] = [];
  readonly relatedWorkloadSources: RelatedWorkloadSource[] = [];
  readonly defaultsSources: DefaultsSource[] = [];
  readonly replacementSources: ReplacementSource[] = [];
  readonly environmentSources: EnvironmentSource[] = [];
  readonly healthChecks: Array<() => boolean> = [];

  /** The routes only get requests that match openapi.yaml. */
  addRoutes(add: AddRoutes): void {
    this.routes.push(add);
  }

  /** Runs before the validation, for a route that must read the bytes of its body itself. */
  addBodyParser(parser: RequestHandler): void {
    this.bodyParsers.push(parser);
  }

  /** Runs on every replica. */
  addService(service: Partial<Service>): void {
    this.services.push(service);
  }

  /** Runs for each cluster while this replica is its leader. It can be started again after it was stopped. */
  addClusterController(create: CreateController): void {
    this.clusterControllers.push(create);
  }

  /** Deletes what is older than `history.retention`, after the archive was pruned. */
  addPruner(prune: Prune): void {
    this.pruners.push(prune);
  }

  /** The self-approval rule also applies to the users that it names. */
  addAuthorSource(source: AuthorSource): void {
    this.authorSources.push(source);
  }

  addReplacementSource(source: ReplacementSource): void {
    this.replacementSources.push(source);
  }

  /** A change gets the reviews of the workloads that it names. */
  addRelatedWorkloadSource(source: RelatedWorkloadSource): void {
    this.relatedWorkloadSources.push(source);
  }

  addDefaultsSource(source: DefaultsSource): void {
    this.defaultsSources.push(source);
  }

  addEnvironmentSource(source: EnvironmentSource): void {
    this.environmentSources.push(source);
  }

  /** `/health` fails while it returns false. */
  addHealthCheck(isHealthy: () => boolean): void {
    this.healthChecks.push(isHealthy);
  }

  addPipelineCheck(check: PipelineCheck): void {
    this.pipelineChecks.push(check);
  }
}
