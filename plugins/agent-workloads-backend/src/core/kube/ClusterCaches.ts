import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { CronWorkflow } from '../domain/argo/cronWorkflow';
import type { Workflow, WorkflowTemplate } from '../domain/argo/types';
import {
  HydratedWorkflows,
  type ReadHydrated,
} from './argoServer/HydratedWorkflows';
import type {
  CachedKind,
  ResolvedNamespace,
} from './namespaces/ResolvedNamespace';
import { resolveNamespace } from './namespaces/resolveNamespace';
import type { ConfigMap, ObjectCache, ObjectRef } from './storedObjects';
import {
  ClusterWatches,
  type ClusterWatchesOptions,
  type ConnectedWatch,
} from './ClusterWatches';
import { KubeApi } from './KubeApi';
import { KubeScheduleStore, type ScheduleStore } from './KubeScheduleStore';
import { KINDS } from './kinds';
import { listsClusterTemplates } from '../domain/pipeline/connected/listedTemplates';
import type { Connection } from '../domain/pipeline/connected/Connection';
import { filterExternalWorkflows } from './filterExternalWorkflows';
import { ClusterIdentity } from './ClusterIdentity';
import type { ManifestCheck } from './manifests/ManifestCheck';
import type { PatternStatus } from './patterns/PatternStatus';
import type { ConnectionPattern } from '../domain/pipeline/connected/patterns';
import { evictRecordedWorkflows } from './evictRecordedWorkflows';

export interface ClusterStoreOptions extends ClusterWatchesOptions {
  name: string;
  clusterTemplates: boolean;
  lease: { readonly problem: string | undefined };
  manifests: ManifestCheck;
  /** Reads runs whose nodes are not in their Workflow. */
  readHydrated?: ReadHydrated;
}

/** The watches of one cluster: its cached objects, and which namespaces they cover. */
export class ClusterCaches {
  /** The cluster's name in config. */
  readonly name: string;
  readonly workloads: ObjectCache<AgentWorkload>;
  /** Only Workflows with this plugin's labels. */
  readonly workflows: ObjectCache<Workflow>;
  /** Other Workflows of connected namespaces, from their first gate, or with `showAllRuns` their start, until their end is recorded. */
  readonly externalWorkflows: ObjectCache<Workflow>;
  /** Only of connections with `showAllRuns`. */
  readonly cronWorkflows: ObjectCache<CronWorkflow>;
  readonly templates: ObjectCache<WorkflowTemplate>;
  /** Only if config allows ClusterWorkflowTemplates in environments. */
  readonly clusterTemplates?: ObjectCache<WorkflowTemplate>;
  /** The same cache, which also exists if only a connection lists one. Its role is optional, so it may never sync. */
  readonly connectedClusterTemplates?: ObjectCache<WorkflowTemplate>;
  /** ConfigMaps named ENVIRONMENT_CONFIGMAP. */
  readonly environments: ObjectCache<ConfigMap>;
  readonly schedules: ScheduleStore;

  protected readonly api: KubeApi;
  readonly #options: ClusterStoreOptions;
  readonly #identity: ClusterIdentity;
  readonly #watches: ClusterWatches;
  readonly #externalWatch: ConnectedWatch<Workflow>;
  readonly #hydrated: HydratedWorkflows[] = [];
  #isStopped = false;

  constructor(options: ClusterStoreOptions) {
    this.#options = options;
    this.api = new KubeApi(options.http);
    this.name = options.name;
    const watches = new ClusterWatches(options);
    this.#watches = watches;
    this.#identity = new ClusterIdentity(
      options,
      () => void this.#startWatches(),
    );
    this.workloads = watches.namespaced(KINDS.workloads);
    this.workflows = this.#withOffloadedNodes(
      watches.namespaced(KINDS.workflows),
    );
    const external = watches.connected(KINDS.externalWorkflows, connection =>
      filterExternalWorkflows(connection, this.workloads, options.clock),
    );
    this.#externalWatch = external;
    this.externalWorkflows = this.#withOffloadedNodes(external.cache);
    evictRecordedWorkflows(this);
    this.cronWorkflows = watches.connected<CronWorkflow>(
      KINDS.cronWorkflows,
      ({ showAllRuns }) =>
        (_cron, isDeleted) =>
          showAllRuns === true && !isDeleted,
      ({ showAllRuns }) => showAllRuns === true,
    ).cache;
    this.templates = watches.namespaced(KINDS.templates);
    this.environments = watches.namespaced(KINDS.environments);
    this.schedules = new KubeScheduleStore(
      watches.namespaced(KINDS.schedules),
      this.api,
    );
    if (
      options.clusterTemplates ||
      options.connections?.some(listsClusterTemplates) ||
      options.patterns?.some(listsClusterTemplates)
    )
      this.connectedClusterTemplates = watches.clusterWide(
        KINDS.clusterTemplates,
      );
    if (options.clusterTemplates)
      this.clusterTemplates = this.connectedClusterTemplates;
  }

  /** Why the cluster has not answered yet. Undefined as soon as it has. */
  get problem(): string | undefined {
    return this.#identity.problem;
  }

  /** Why the backend may not write to this cluster, e.g. because another installation holds it. */
  get writeProblem(): string | undefined {
    return this.#options.lease.problem;
  }

  /** Why only stops are written to this cluster: its CRDs or roles are outdated, or were never read. */
  get manifestProblem(): string | undefined {
    return this.#options.manifests.problem;
  }

  /** Says what a namespace is, and whether the caches of these kinds have it. By default, those that a run needs. */
  resolve(namespace: string, kinds?: readonly CachedKind[]): ResolvedNamespace {
    return resolveNamespace(this, namespace, kinds);
  }

  /** The watched namespaces at the moment. Empty if all are watched. */
  get namespaces(): readonly string[] {
    return this.#watches.names;
  }

  /** Whether the backend watches all namespaces. */
  get watchesAll(): boolean {
    return this.#watches.all;
  }

  /** The connected namespaces of this cluster, by name. They are among the watched ones. Those of patterns come and go. */
  get connections(): ReadonlyMap<string, Connection> {
    return this.#watches.connections;
  }

  /** The entries of `connectedNamespaces` that have a pattern. */
  get patterns(): readonly ConnectionPattern[] {
    return this.#options.patterns ?? [];
  }

  /** Until then, a name that matches a pattern only looks disconnected. */
  get patternsSynced(): boolean {
    return this.#watches.patternsSynced;
  }

  /** The pattern that a name matches, whether or not the Namespace exists and consents. */
  findPattern(namespace: string): ConnectionPattern | undefined {
    return this.#watches.findPattern(namespace);
  }

  getPatternStatus(): PatternStatus {
    return this.#watches.getPatternStatus();
  }

  /** Call it when the API server has refused a request in a namespace. */
  onForbidden(namespace: string): void {
    this.#watches.onForbidden(namespace);
  }

  watches(namespace: string): boolean {
    return this.#watches.has(namespace);
  }

  isTerminating(namespace: string): boolean {
    return this.#watches.isTerminating(namespace);
  }

  /**
   * Called when the backend starts or stops watching a namespace. Unwatched objects are not cached, but may exist. With a
   * pattern, it is also called when the namespace's owner or its state changes. It is called for all namespaces when
   * `manifestProblem` ends.
   */
  onNamespaceChange(listener: (namespace: string) => void): () => void {
    return this.#watches.onNamespaceChange(listener);
  }

  /** All records and seals contain it, so nothing can start before it is known. */
  get clusterUid(): string {
    return this.#identity.clusterUid;
  }

  /** Returns at once. Caches set `synced` when they are filled. */
  start(): void {
    this.#identity.start();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#identity.stop();
    this.#options.manifests.stop();
    this.#hydrated.forEach(cache => cache.stop());
    await this.#watches.stop();
  }

  /** Drops a finished Workflow from `externalWorkflows`. */
  evictExternalWorkflow(ref: ObjectRef): void {
    this.#externalWatch.evict(ref);
  }

  /** Changes whenever `externalWorkflows` may have missed the end of a run. */
  countExternalLists(namespace: string): number {
    return this.#externalWatch.countLists(namespace);
  }

  /** Controllers wait for the caches, so none acts before the manifests have been checked. */
  async #startWatches(): Promise<void> {
    const { manifests } = this.#options;
    const { connections } = this;
    this.onNamespaceChange(name => manifests.onNamespaceChange(name));
    await manifests.start({
      connections,
      listNamespaces: () =>
        this.watchesAll ? ['', ...connections.keys()] : this.namespaces,
      onRecovered: () => {
        const used = this.workloads.list().map(each => each.metadata.namespace);
        for (const name of new Set([...connections.keys(), ...used]))
          this.#watches.notifyListeners(name);
      },
    });
    if (!this.#isStopped) this.#watches.start();
  }

  /** Adds nodes to the runs that the API server shows without them. */
  #withOffloadedNodes(workflows: ObjectCache<Workflow>): ObjectCache<Workflow> {
    const { readHydrated: read, clock, logger } = this.#options;
    if (!read) return workflows;
    const hydrated = new HydratedWorkflows({
      workflows,
      read,
      clock,
      onError: (workflow, error, retryInMs) =>
        logger.warn('Failed to read workflow nodes from the Argo server', {
          workflow,
          error,
          retryInMs,
        }),
    });
    this.#hydrated.push(hydrated);
    return hydrated;
  }
}
