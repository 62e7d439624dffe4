import type { Readable } from 'node:stream';
import type {
  AgentWorkload,
  AgentWorkloadStatus,
  GateDecision,
  ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError, NotAllowedError } from '@backstage/errors';
import type { KubeEvent } from '../domain/argo/pods/KubeEvent';
import type { CronWorkflow } from '../domain/argo/cronWorkflow';
import type { RunFile } from '../domain/contract/runFiles';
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
import type {
  ConfigMap,
  EventTarget,
  NewEvent,
  NewWorkload,
  ObjectCache,
  ObjectRef,
  ObjectStoreCredentials,
  PodLogOptions,
  PolicyCopy,
  PolicyFiles,
} from './storedObjects';
import {
  ClusterWatches,
  type ClusterWatchesOptions,
  type ConnectedWatch,
} from './ClusterWatches';
import { EventRecorder } from './EventRecorder';
import { isFailedPatchTest, translateError } from './errors';
import { KubeApi } from './KubeApi';
import type { KubeHttp, RetryOptions } from './KubeHttp';
import { KubeNetworkReader, type NetworkReader } from './KubeNetworkReader';
import { KubeScheduleStore, type ScheduleStore } from './KubeScheduleStore';
import { KINDS, buildResourcePath } from './kinds';
import { listEvents } from './listEvents';
import { listPodOwners } from './listPodOwners';
import {
  OBJECT_STORE_SECRET,
  parseObjectStoreSecret,
  type Secret,
} from './parseObjectStoreSecret';
import { withDecision } from './withDecision';
import { listsClusterTemplates } from '../domain/pipeline/connected/listedTemplates';
import type { Connection } from '../domain/pipeline/connected/Connection';
import { filterExternalWorkflows } from './filterExternalWorkflows';
import { ClusterIdentity } from './ClusterIdentity';
import { KubePolicyStore } from './KubePolicyStore';
import { openPodLog } from './openPodLog';
import { createRunFile } from './createRunFile';
import { listStepPods, type StepPod } from './listStepPods';
import { reviewAccess } from './reviewAccess';
import type { PatternStatus } from './patterns/PatternStatus';
import type { ConnectionPattern } from '../domain/pipeline/connected/patterns';
import { evictRecordedWorkflows } from './evictRecordedWorkflows';
import { listFinishedWorkflows } from './listFinishedWorkflows';
import { describeReadOnly } from '../domain/pipeline/connected/readOnly';

export interface ClusterStoreOptions extends ClusterWatchesOptions {
  name: string;
  clusterTemplates: boolean;
  lease: { readonly problem: string | undefined };
  /** Reads runs whose nodes are not in their Workflow. */
  readHydrated?: ReadHydrated;
}

/**
 * One cluster: cached reads, and the few writes that the backend needs. All writes are conditional.
 * Errors are those of `@backstage/errors`: NotFoundError, ConflictError (somebody wrote first, or
 * the name is taken), InputError (400 and 422, with the API server's text and field paths),
 * ServiceUnavailableError, and ForwardedError (the backend's service account lacks a permission).
 */
export class KubeClusterStore {
  /** The cluster's name in config. */
  readonly name: string;
  readonly workloads: ObjectCache<AgentWorkload>;
  /** Only Workflows with this plugin's labels. */
  readonly workflows: ObjectCache<Workflow>;
  /** Other Workflows of connected namespaces, from their first gate, or with `showAllRuns` their start, until their end is recorded. */
  readonly externalWorkflows: ObjectCache<Workflow>;
  /** Only of connections with `showAllRuns`. An older role can't read them, so nothing else may wait for this cache. */
  readonly cronWorkflows: ObjectCache<CronWorkflow>;
  readonly templates: ObjectCache<WorkflowTemplate>;
  /** Only if config allows ClusterWorkflowTemplates in environments. */
  readonly clusterTemplates?: ObjectCache<WorkflowTemplate>;
  /** The same cache, which also exists if only a connection lists one. Its role is optional, so it may never sync. */
  readonly connectedClusterTemplates?: ObjectCache<WorkflowTemplate>;
  /** ConfigMaps named ENVIRONMENT_CONFIGMAP. */
  readonly environments: ObjectCache<ConfigMap>;
  /** Workloads run without it: clusters with an older installation have no schedules. */
  readonly schedules: ScheduleStore;
  readonly network: NetworkReader;

  readonly #options: ClusterStoreOptions;
  readonly #http: KubeHttp;
  readonly #api: KubeApi;
  readonly #policies: KubePolicyStore;
  readonly #identity: ClusterIdentity;
  readonly #events: EventRecorder;
  readonly #watches: ClusterWatches;
  readonly #externalWatch: ConnectedWatch<Workflow>;
  readonly #hydrated: HydratedWorkflows[] = [];

  constructor(options: ClusterStoreOptions) {
    this.#options = options;
    this.#http = options.http;
    this.#api = new KubeApi(options.http);
    this.#events = new EventRecorder(
      options.http,
      options.clock,
      options.logger,
    );
    this.network = new KubeNetworkReader(options.http);
    this.name = options.name;
    const watches = new ClusterWatches(options);
    this.#watches = watches;
    this.#identity = new ClusterIdentity(options, () => watches.start());
    this.#policies = new KubePolicyStore(this.#api, namespace =>
      this.connections.has(namespace),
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
      this.#api,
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
   * pattern, it is also called when the namespace's owner or its state changes.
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
    this.#identity.stop();
    this.#hydrated.forEach(cache => cache.stop());
    await this.#watches.stop();
    await this.#events.flush();
  }

  /** Drops a finished Workflow from `externalWorkflows`. */
  evictExternalWorkflow(ref: ObjectRef): void {
    this.#externalWatch.evict(ref);
  }

  /** Changes whenever `externalWorkflows` may have missed the end of a run. */
  countExternalLists(namespace: string): number {
    return this.#externalWatch.countLists(namespace);
  }

  /** A live read of the finished Workflows that `externalWorkflows` doesn't list, a page at a time. Without a namespace, it needs a pattern's role. */
  listFinishedWorkflows(
    namespace: string | undefined,
    signal: AbortSignal,
  ): AsyncIterable<Workflow[]> {
    return listFinishedWorkflows(this.#http, namespace, signal);
  }

  /** Live reads, for decisions that need more than a cache miss. */
  namespaceExists(namespace: string): Promise<boolean> {
    return this.#api.namespaceExists(namespace);
  }

  /** The S3 credentials of an environment's steps. NotFoundError says what is missing. */
  async readObjectStoreCredentials(
    namespace: string,
  ): Promise<ObjectStoreCredentials> {
    const ref = { namespace, name: OBJECT_STORE_SECRET };
    const secret = await this.#api.read<Secret>(KINDS.secrets, ref);
    return parseObjectStoreSecret(secret, ref);
  }

  async readWorkload(ref: ObjectRef): Promise<AgentWorkload | undefined> {
    return this.#api.read(KINDS.workloads, ref);
  }

  async readTemplate(ref: ObjectRef): Promise<WorkflowTemplate | undefined> {
    return this.#api.read(KINDS.templates, ref);
  }

  /** The stored object. It lacks nodes that Argo keeps in its database. */
  async readWorkflow(
    ref: ObjectRef,
    options?: RetryOptions,
  ): Promise<Workflow | undefined> {
    return this.#api.read(KINDS.workflows, ref, options);
  }

  /** NotFoundError if there is no such pod, or if its container has not started. */
  openPodLog(pod: ObjectRef, options: PodLogOptions): Promise<Readable> {
    return openPodLog(this.#http, pod, options);
  }

  /**
   * The Events about these objects, unordered. In a busy namespace, only those about the first few
   * objects.
   */
  listEvents(
    namespace: string,
    about: readonly EventTarget[],
    signal: AbortSignal,
  ): Promise<KubeEvent[]> {
    return listEvents(this.#http, namespace, about, signal);
  }

  /** A live read: the name of the Workflow of each pod that hasn't ended. */
  listPodOwners(namespace: string, workflow?: string): Promise<string[]> {
    return listPodOwners(this.#http, namespace, workflow);
  }

  /** A live read. */
  listStepPods(workflow: ObjectRef & { uid: string }): Promise<StepPod[]> {
    return listStepPods(this.#http, workflow);
  }

  /** False without the optional role for retries. */
  mayDeletePods(namespace: string): Promise<boolean> {
    const right = { verb: 'delete', group: '', resource: 'pods' };
    return reviewAccess(this.#http, { ...right, namespace });
  }

  async deletePod(ref: ObjectRef, uid: string): Promise<void> {
    this.#assertWritable(ref);
    return this.#api.remove(KINDS.pods, ref, uid);
  }

  createWorkload(
    { metadata, spec }: NewWorkload,
    options: { dryRun: boolean },
  ): Promise<AgentWorkload> {
    return this.#api.create(KINDS.workloads, { metadata, spec }, options);
  }

  /**
   * Creates an immutable ConfigMap with one file. It is deleted with the workload. Returns false if the ConfigMap exists
   * with other content.
   */
  createFile(workload: AgentWorkload, file: RunFile): Promise<boolean> {
    return createRunFile(this.#api, workload, file);
  }

  /** A live read of the policies of an environment's pipelines. */
  readPolicies(namespace: string): Promise<PolicyFiles> {
    return this.#policies.read(namespace);
  }

  /**
   * Policies in ConfigMaps with a name suffix, as Kustomize generates them. They are never
   * evaluated.
   */
  findPolicyCopies(namespace: string): Promise<PolicyCopy[]> {
    return this.#policies.findCopies(namespace);
  }

  /** Changes some of the files; null removes one. ConflictError if the version is not the newest. */
  changePolicies(
    namespace: string,
    files: Record<string, string | null>,
    version: string,
  ): Promise<void> {
    return this.#policies.change(namespace, files, version);
  }

  /** ConflictError if the name exists. */
  async createWorkflow(manifest: object): Promise<Workflow> {
    const workflow = manifest as Workflow;
    this.#assertWritable(workflow.metadata);
    return this.#api.create(KINDS.workflows, workflow, { noRetry: true });
  }

  /** Replaces the status if the resourceVersion is still that of `observed`. */
  replaceStatus(
    observed: AgentWorkload,
    status: AgentWorkloadStatus,
    options?: { dryRun: boolean },
  ): Promise<AgentWorkload> {
    return this.#api.replace(
      KINDS.workloads,
      { ...observed, status },
      'status',
      { ...options, noRetry: !options?.dryRun },
    );
  }

  /** Appends to `status.gates[…].decisions` if the resourceVersion is still that of `observed`. */
  async appendDecision(
    observed: AgentWorkload,
    gate: { workflowUid: string; nodeId: string },
    decision: GateDecision,
  ): Promise<AgentWorkload> {
    return this.replaceStatus(observed, withDecision(observed, gate, decision));
  }

  /** JSON Patch (RFC 6902) on a Workflow. Put `test` operations first. A failed test is a ConflictError. */
  async patchWorkflow(
    ref: ObjectRef,
    patch: readonly object[],
  ): Promise<Workflow> {
    this.#assertWritable(ref);
    try {
      return await this.#http.request<Workflow>({
        method: 'PATCH',
        path: buildResourcePath(KINDS.workflows, ref),
        contentType: 'application/json-patch+json',
        body: patch,
        noRetry: true,
      });
    } catch (error) {
      if (isFailedPatchTest(error))
        throw new ConflictError(`Workflow ${ref.name} was changed`, error);
      throw translateError(error, `changing Workflow ${ref.name}`);
    }
  }

  /** Replaces a Workflow if its resourceVersion is still that of `workflow`. */
  async replaceWorkflow(
    workflow: Workflow,
    options?: { dryRun: boolean },
  ): Promise<Workflow> {
    this.#assertWritable(workflow.metadata);
    return this.#api.replace(KINDS.workflows, workflow, undefined, {
      ...options,
      noRetry: !options?.dryRun,
    });
  }

  async setFinalizers(
    kind: 'AgentWorkload' | 'Workflow',
    observed: { metadata: ObjectMeta },
    finalizers: readonly string[],
  ): Promise<void> {
    if (kind === 'Workflow') this.#assertWritable(observed.metadata);
    const { uid, resourceVersion } = observed.metadata;
    const info = kind === 'Workflow' ? KINDS.workflows : KINDS.workloads;
    const patch = { metadata: { uid, resourceVersion, finalizers } };
    await this.#api.merge(info, observed.metadata, patch);
  }

  /** With a `resourceVersion`, it does nothing if the workload has changed since. */
  deleteWorkload(
    ref: ObjectRef,
    uid: string,
    resourceVersion?: string,
  ): Promise<void> {
    return this.#api.remove(
      KINDS.workloads,
      ref,
      uid,
      'Background',
      resourceVersion,
    );
  }

  /** By default, the Workflow stays until its pods are gone. */
  async deleteWorkflow(
    ref: ObjectRef,
    uid: string,
    propagation: 'Background' | 'Foreground' = 'Foreground',
  ): Promise<void> {
    this.#assertWritable(ref);
    return this.#api.remove(KINDS.workflows, ref, uid, propagation);
  }

  /** Best effort: logs an Event that it can't write, and never throws. */
  recordEvent(
    about: { apiVersion: string; kind: string; metadata: ObjectMeta },
    event: NewEvent,
  ): void {
    this.#events.record(about, event);
  }

  /** The backend's account may still have the role of a writable connection. */
  #assertWritable({ namespace }: Pick<ObjectRef, 'namespace'>): void {
    const refusal = describeReadOnly(this.connections.get(namespace), 'write');
    if (refusal) throw new NotAllowedError(refusal);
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
