import { Readable } from 'node:stream';
import {
  type AgentWorkload,
  type AgentWorkloadStatus,
  API_VERSION,
  ARGO_API_VERSION,
  type GateDecision,
  LABELS,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError, NotFoundError } from '@backstage/errors';
import type { KubeEvent } from '../core/domain/argo/pods/KubeEvent';
import { isSameFile } from '../core/domain/contract/isSameFile';
import type { RunFile } from '../core/domain/contract/runFiles';
import type { Workflow, WorkflowTemplate } from '../core/domain/argo/types';
import { applySpecDefaults } from '../core/domain/workload/spec';
import type {
  ClusterStore,
  ConfigMap,
  EventTarget,
  NewEvent,
  NewWorkload,
  ObjectRef,
  ObjectStoreCredentials,
  PodLogOptions,
  PolicyCopy,
  PolicyFiles,
} from '../core/kube/ClusterStore';
import type {
  CachedKind,
  ResolvedNamespace,
} from '../core/kube/namespaces/ResolvedNamespace';
import type { StopOptions } from '../core/kube/KubeHttp';
import { resolveNamespace } from '../core/kube/namespaces/resolveNamespace';
import { withDecision } from '../core/kube/withDecision';
import { InMemoryCache } from './InMemoryCache';
import { InMemoryNetwork } from './InMemoryNetwork';
import { InMemorySchedules } from './InMemorySchedules';
import { applyJsonPatch } from './jsonPatch';
import { TEST_PLACE } from './testSealer';
import type { CronWorkflow } from '../core/domain/argo/cronWorkflow';
import type { Connection } from '../core/domain/pipeline/connected/Connection';
import {
  type ConnectionPattern,
  findPattern,
} from '../core/domain/pipeline/connected/patterns';
import type { PatternStatus } from '../core/kube/patterns/PatternStatus';
import { type StepPod } from '../core/kube/listStepPods';

interface StoredObject {
  metadata: ObjectMeta;
}

/** A cluster in memory with versions, conflicts and finalizers like the API server's. Checks no schema. */
export class InMemoryClusterStore implements ClusterStore {
  readonly name: string;
  readonly clusterUid: string;
  problem: string | undefined;
  writeProblem: string | undefined;
  /** Unlike the real store, this one doesn't refuse writes because of it. */
  manifestProblem: string | undefined;
  /** Tests may change it, and then call `namespaceChanged`. */
  namespaces: string[];
  /** With a namespace selector, an empty list means none. */
  readonly watchesAll: boolean;
  readonly workloads = new InMemoryCache<AgentWorkload>();
  readonly workflows = new InMemoryCache<Workflow>();
  readonly externalWorkflows = new InMemoryCache<Workflow>();
  readonly cronWorkflows = new InMemoryCache<CronWorkflow>();
  readonly connections = new Map<string, Connection>();
  readonly patterns: ConnectionPattern[] = [];
  patternsSynced = true;
  patternStatus: PatternStatus = {
    namespaces: [],
    environments: [],
  };
  readonly templates = new InMemoryCache<WorkflowTemplate>();
  readonly clusterTemplates = new InMemoryCache<WorkflowTemplate>();
  readonly connectedClusterTemplates = this.clusterTemplates;
  readonly environments = new InMemoryCache<ConfigMap>();
  readonly schedules: InMemorySchedules;
  readonly network = new InMemoryNetwork();
  /** Recorded events, oldest first. */
  readonly events: Array<NewEvent & { about: string }> = [];
  /** Names of the successful writes, oldest first. */
  readonly writes: string[] = [];
  /** Called before each write with its name. May throw to simulate a crash or an outage. */
  beforeWrite: (write: string) => void = () => {};

  /** Namespaces that no longer exist on the API server. */
  readonly goneNamespaces = new Set<string>();

  readonly terminatingNamespaces = new Set<string>();

  /** By namespace. */
  readonly objectStoreCredentials = new Map<string, ObjectStoreCredentials>();

  /** By pod. May throw like the real store. */
  readonly podLogs = new Map<
    string,
    (options: PodLogOptions) => Iterable<Buffer> | AsyncIterable<Buffer>
  >();

  /** What Kubernetes reported, by the name of the object. An error stands for a cluster that refuses to tell. */
  readonly reports = new Map<string, KubeEvent[] | Error>();
  /** Names of the objects whose events were read, one entry for each read. */
  readonly reportsRead: string[] = [];
  /** The Workflow of each running pod. An error stands for a cluster that refuses to tell. */
  podOwners: string[] | Error = [];
  readonly policies = new Map<string, PolicyFiles>();
  /** Files of runs, by ConfigMap. */
  readonly files = new Map<string, string>();

  readonly #namespaceListeners = new Set<(namespace: string) => void>();
  readonly #stored = new Map<string, StoredObject>();
  readonly #now: () => Date;
  #version = 100;
  stepPods: StepPod[] = [];
  hasRetryRole = true;

  constructor(
    options: {
      name?: string;
      clusterUid?: string;
      namespaces?: string[];
      watchesAll?: boolean;
      now?: () => Date;
    } = {},
  ) {
    this.name = options.name ?? 'embedded';
    this.clusterUid = options.clusterUid ?? TEST_PLACE.clusterUid;
    this.namespaces = options.namespaces ?? ['demo'];
    this.watchesAll = options.watchesAll ?? this.namespaces.length === 0;
    this.#now = options.now ?? (() => new Date('2026-11-23T12:00:00Z'));
    this.schedules = new InMemorySchedules({
      now: this.#now,
      write: name => this.#write(name),
    });
  }

  /** Stores an object as another client would. Replaces an older one. */
  put<
    T extends
      AgentWorkload | Workflow | WorkflowTemplate | ConfigMap | CronWorkflow,
  >(object: T): T {
    return this.#store(object);
  }

  /** Deletes an object as another client would. With finalizers, it only gets a deletionTimestamp. */
  remove(
    kind: (AgentWorkload | CronWorkflow | Workflow | WorkflowTemplate)['kind'],
    ref: ObjectRef,
  ): void {
    const stored = this.#stored.get(keyOf(kind, ref));
    if (!stored) return;
    if (!stored.metadata.finalizers?.length) this.#drop(kind, stored);
    else
      this.#store({
        ...stored,
        kind,
        metadata: {
          ...stored.metadata,
          deletionTimestamp: this.#now().toISOString(),
        },
      });
  }

  /** Deletes an object despite its finalizers, as an administrator could. */
  vanish(kind: AgentWorkload['kind'] | Workflow['kind'], ref: ObjectRef): void {
    const stored = this.#stored.get(keyOf(kind, ref));
    if (stored) this.#drop(kind, stored);
  }

  findPattern(namespace: string): ConnectionPattern | undefined {
    const connection = this.connections.get(namespace);
    if (connection && !connection.pattern) return undefined;
    return findPattern(this.patterns, namespace);
  }

  resolve(namespace: string, kinds?: readonly CachedKind[]): ResolvedNamespace {
    return resolveNamespace(this, namespace, kinds);
  }

  isTerminating(namespace: string): boolean {
    return this.terminatingNamespaces.has(namespace);
  }

  getPatternStatus(): PatternStatus {
    return this.patternStatus;
  }

  /** Connects a namespace, or changes its connection. */
  connect(connection: Connection): void {
    const { namespace } = connection;
    this.connections.set(namespace, connection);
    if (!this.watchesAll && !this.namespaces.includes(namespace))
      this.namespaces = [...this.namespaces, namespace];
    this.namespaceChanged(namespace);
  }

  /** Unlike the real store, it leaves the namespace's objects in the caches. */
  disconnect(namespace: string): void {
    this.connections.delete(namespace);
    this.namespaces = this.namespaces.filter(name => name !== namespace);
    this.namespaceChanged(namespace);
  }

  watches(namespace: string): boolean {
    if (this.findPattern(namespace)) return this.connections.has(namespace);
    return this.watchesAll || this.namespaces.includes(namespace);
  }

  onNamespaceChange(listener: (namespace: string) => void): () => void {
    this.#namespaceListeners.add(listener);
    return () => this.#namespaceListeners.delete(listener);
  }

  /** Tells listeners that a namespace appeared or left. */
  namespaceChanged(namespace: string): void {
    for (const listener of this.#namespaceListeners) listener(namespace);
  }

  async namespaceExists(namespace: string): Promise<boolean> {
    return !this.goneNamespaces.has(namespace);
  }

  async readObjectStoreCredentials(
    namespace: string,
  ): Promise<ObjectStoreCredentials> {
    const found = this.objectStoreCredentials.get(namespace);
    if (!found) throw new NotFoundError(`No credentials in ${namespace}`);
    return found;
  }

  async readWorkload(ref: ObjectRef): Promise<AgentWorkload | undefined> {
    return this.#stored.get(keyOf('AgentWorkload', ref)) as
      AgentWorkload | undefined;
  }

  async readTemplate(ref: ObjectRef): Promise<WorkflowTemplate | undefined> {
    return this.#stored.get(keyOf('WorkflowTemplate', ref)) as
      WorkflowTemplate | undefined;
  }

  async readWorkflow(ref: ObjectRef): Promise<Workflow | undefined> {
    return this.#stored.get(keyOf('Workflow', ref)) as Workflow | undefined;
  }

  async openPodLog(
    { name }: ObjectRef,
    options: PodLogOptions,
  ): Promise<Readable> {
    const log = this.podLogs.get(name);
    if (!log) throw new NotFoundError(`No pod ${name}`);
    return Readable.from(log(options), { objectMode: false });
  }

  async listEvents(
    _namespace: string,
    about: readonly EventTarget[],
  ): Promise<KubeEvent[]> {
    this.reportsRead.push(...about.map(({ name }) => name));
    return about.flatMap(({ kind, name }) => {
      const found = this.reports.get(name) ?? [];
      if (found instanceof Error) throw found;
      return found.map(event => ({
        ...event,
        involvedObject: { kind, name },
      }));
    });
  }

  async createWorkload(
    workload: NewWorkload,
    options: { dryRun: boolean },
  ): Promise<AgentWorkload> {
    this.#refuseTaken('AgentWorkload', workload.metadata);
    const created: AgentWorkload = {
      apiVersion: API_VERSION,
      kind: 'AgentWorkload',
      metadata: { ...workload.metadata, ...this.#identity(), generation: 1 },
      spec: applySpecDefaults(workload.spec),
    };
    if (options.dryRun) return created;
    this.#write('createWorkload');
    return this.#store(created);
  }

  async createFile(_owner: AgentWorkload, file: RunFile): Promise<boolean> {
    const { configMap, text, attachment } = file;
    const found = this.files.get(configMap);
    if (found !== undefined) return isSameFile(file, found);
    this.#write('createFile');
    this.files.set(configMap, text);
    if (attachment)
      this.files.set(
        `${configMap}/${attachment.name}`,
        attachment.bytes.toString('latin1'),
      );
    return true;
  }

  async readPolicies(namespace: string): Promise<PolicyFiles> {
    return (
      this.policies.get(namespace) ?? { files: {}, unreadable: {}, version: '' }
    );
  }

  /** By namespace. */
  readonly policyCopies = new Map<string, PolicyCopy[]>();

  async findPolicyCopies(namespace: string) {
    return this.policyCopies.get(namespace) ?? [];
  }

  async changePolicies(
    namespace: string,
    changes: Record<string, string | null>,
    version: string,
  ): Promise<void> {
    const known = await this.readPolicies(namespace);
    if (known.version !== version)
      throw new ConflictError('the ConfigMap was changed');
    const files = Object.fromEntries(
      Object.entries({ ...known.files, ...changes }).flatMap(([name, text]) =>
        text === null ? [] : [[name, text]],
      ),
    );
    const unreadable = Object.fromEntries(
      Object.entries(known.unreadable).filter(([name]) => !(name in changes)),
    );
    const next = `${Number(version) + 1}`;
    this.policies.set(namespace, { files, unreadable, version: next });
  }

  async createWorkflow(manifest: object): Promise<Workflow> {
    const workflow = manifest as Workflow;
    this.#refuseTaken('Workflow', workflow.metadata);
    this.#write('createWorkflow');
    return this.#store({
      ...workflow,
      apiVersion: ARGO_API_VERSION,
      metadata: { ...workflow.metadata, ...this.#identity() },
    });
  }

  async replaceStatus(
    seen: AgentWorkload,
    status: AgentWorkloadStatus,
    _options?: StopOptions,
  ): Promise<AgentWorkload> {
    const current = this.#current('AgentWorkload', seen) as AgentWorkload;
    this.#write('replaceStatus');
    return this.#store({ ...current, status });
  }

  async appendDecision(
    seen: AgentWorkload,
    gate: { workflowUid: string; nodeId: string },
    decision: GateDecision,
  ): Promise<AgentWorkload> {
    const current = this.#current('AgentWorkload', seen) as AgentWorkload;
    const status = withDecision(current, gate, decision);
    this.#write('appendDecision');
    return this.#store({ ...current, status });
  }

  async patchWorkflow(
    ref: ObjectRef,
    patch: readonly object[],
  ): Promise<Workflow> {
    const current = await this.readWorkflow(ref);
    if (!current) throw new NotFoundError(`No Workflow ${ref.name}`);
    this.#write('patchWorkflow');
    try {
      return this.#store(applyJsonPatch(current, patch));
    } catch (error) {
      throw new ConflictError('The patch does not apply', error);
    }
  }

  async replaceWorkflow(workflow: Workflow): Promise<Workflow> {
    this.#current('Workflow', workflow);
    this.#write('replaceWorkflow');
    return this.#store(workflow);
  }

  async setCronSuspension(
    seen: CronWorkflow,
    { suspend, fieldManager }: { suspend: boolean; fieldManager?: string },
  ): Promise<void> {
    const current = this.#current('CronWorkflow', seen) as CronWorkflow;
    this.#write('setCronSuspension');
    if (suspend === (current.spec?.suspend === true)) return;
    this.#store({
      ...current,
      metadata: {
        ...current.metadata,
        managedFields: suspend ? [{ manager: fieldManager }] : [],
      },
      spec: { ...current.spec, suspend: suspend || undefined },
    });
  }

  async setFinalizers(
    kind: 'AgentWorkload' | 'Workflow',
    seen: { metadata: ObjectMeta },
    finalizers: readonly string[],
  ): Promise<void> {
    const current = this.#current(kind, seen);
    this.#write(`setFinalizers ${kind}`);
    const { deletionTimestamp } = current.metadata;
    if (deletionTimestamp && finalizers.length === 0) {
      this.#drop(kind, current);
      return;
    }
    const metadata = { ...current.metadata, finalizers: [...finalizers] };
    this.#store({ ...current, kind, metadata });
  }

  async deleteWorkload(
    ref: ObjectRef,
    uid: string,
    version?: string,
  ): Promise<void> {
    const current = await this.readWorkload(ref);
    if (current?.metadata.uid !== uid) return;
    if (version && version !== current.metadata.resourceVersion) return;
    this.#write('deleteWorkload');
    this.remove('AgentWorkload', ref);
  }

  async listPodOwners(
    _namespace: string,
    workflow?: string,
  ): Promise<string[]> {
    if (!Array.isArray(this.podOwners)) throw this.podOwners;
    return this.podOwners.filter(name => name === (workflow ?? name));
  }

  evictExternalWorkflow(): void {}

  countExternalLists(): number {
    return 1;
  }

  async *listFinishedWorkflows(
    namespace: string | undefined,
  ): AsyncIterable<Workflow[]> {
    yield this.externalWorkflows
      .list(namespace)
      .filter(({ status }) => status?.finishedAt);
  }

  async listStepPods(): Promise<StepPod[]> {
    return this.stepPods;
  }

  async mayDeletePods(): Promise<boolean> {
    return this.hasRetryRole;
  }

  async deletePod(_ref: ObjectRef, uid: string): Promise<void> {
    this.#write('deletePod');
    this.stepPods = this.stepPods.filter(pod => pod.uid !== uid);
  }

  async deleteWorkflow(ref: ObjectRef, uid: string): Promise<void> {
    if (this.workflows.get(ref)?.metadata.uid !== uid) return;
    this.#write('deleteWorkflow');
    this.remove('Workflow', ref);
  }

  recordEvent(
    about: { kind: string; metadata: ObjectMeta },
    event: NewEvent,
  ): void {
    this.events.push({
      ...event,
      about: `${about.kind}/${about.metadata.name}`,
    });
  }

  #identity() {
    return {
      uid: `uid-${this.#version}`,
      resourceVersion: '',
      creationTimestamp: this.#now().toISOString(),
    };
  }

  #write(name: string): void {
    this.beforeWrite(name);
    this.writes.push(name);
  }

  #refuseTaken(kind: string, ref: ObjectRef): void {
    if (this.#stored.has(keyOf(kind, ref)))
      throw new ConflictError(`${kind} ${ref.name} exists already`);
  }

  #current(kind: string, seen: { metadata: ObjectMeta }): StoredObject {
    const current = this.#stored.get(keyOf(kind, seen.metadata));
    if (!current || current.metadata.uid !== seen.metadata.uid)
      throw new NotFoundError(`No ${kind} ${seen.metadata.name}`);
    if (current.metadata.resourceVersion !== seen.metadata.resourceVersion)
      throw new ConflictError(`${kind} ${seen.metadata.name} was changed`);
    return current;
  }

  #store<T extends StoredObject & { kind: string }>(object: T): T {
    this.#version += 1;
    const resourceVersion = String(this.#version);
    const metadata = { ...object.metadata, resourceVersion };
    // As an API server returns it. This is several times faster than `structuredClone`.
    const stored: T = JSON.parse(JSON.stringify({ ...object, metadata }));
    this.#stored.set(keyOf(object.kind, object.metadata), stored);
    this.#cacheOf(object.kind, stored)?.receive(stored, false);
    return stored;
  }

  #drop(kind: string, stored: StoredObject): void {
    this.#stored.delete(keyOf(kind, stored.metadata));
    this.#cacheOf(kind, stored)?.receive(stored, true);
  }

  #cacheOf(
    kind: string,
    { metadata }: StoredObject,
  ): InMemoryCache<StoredObject> | undefined {
    const isExternal =
      (this.connections.has(metadata.namespace) ||
        this.findPattern(metadata.namespace) !== undefined) &&
      !metadata.labels?.[LABELS.workloadUid];
    const caches: Record<string, unknown> = {
      AgentWorkload: this.workloads,
      Workflow: isExternal ? this.externalWorkflows : this.workflows,
      CronWorkflow: this.cronWorkflows,
      WorkflowTemplate: this.templates,
      ClusterWorkflowTemplate: this.clusterTemplates,
      ConfigMap: this.environments,
    };
    return caches[kind] as InMemoryCache<StoredObject> | undefined;
  }
}

function keyOf(kind: string, ref: ObjectRef) {
  return `${kind}/${ref.namespace ?? ''}/${ref.name}`;
}
