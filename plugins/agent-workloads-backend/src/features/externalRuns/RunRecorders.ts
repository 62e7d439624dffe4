import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Workflow } from '../../core/domain/argo/types';
import { MAX_END_DELAY_MS } from '../../core/domain/workload/externalRun';
import type { ClusterStore, ObjectRef } from '../../core/kube/ClusterStore';
import { listConnections } from '../../core/kube/namespaces/listNamespaces';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import {
  WatermarkStore,
  type Watermark,
} from '../../core/storage/WatermarkStore';
import type { ExternalRunServices } from './services';
import type { RunLimits } from './limits';
import { RecordLimiter } from './RecordLimiter';
import { RunRecorder, type RecordResult, type RunSource } from './RunRecorder';

/** Watermarks move in steps, so that most syncs change no row. */
const WATERMARK_STEP_MS = 5 * 60_000;
const RECORDED_KINDS = ['workloads', 'externalWorkflows'] as const;

interface Options {
  limits: RunLimits;
  enqueue(run: ObjectRef, source: RunSource): void;
}

/** Has a recorder for each namespace of a cluster that shows all runs. They share their SQL statements, and can share a list. */
export class RunRecorders {
  readonly #services: ExternalRunServices;
  readonly #store: ClusterStore;
  readonly #options: Options;
  readonly #watermarks: WatermarkStore;
  readonly #limiter: RecordLimiter;
  readonly #recorders = new Map<string, RunRecorder>();

  constructor(
    services: ExternalRunServices,
    store: ClusterStore,
    options: Options,
  ) {
    this.#services = services;
    this.#store = store;
    this.#options = options;
    this.#watermarks = new WatermarkStore(services.db);
    this.#limiter = new RecordLimiter(services, store, options.limits);
  }

  get isEmpty(): boolean {
    return this.#recorders.size === 0;
  }

  /** The watermark stays, so the next recorder of this namespace finds the runs that still wait. */
  closeIfUnavailable(namespace: string): void {
    if (this.#isAvailable(namespace)) return;
    this.#recorders.delete(namespace);
    this.#limiter.delete(namespace);
  }

  onWorkflowChange(workflow: Workflow): void {
    this.#recorders
      .get(workflow.metadata.namespace)
      ?.onWorkflowChange(workflow);
  }

  onWorkloadChange(workload: AgentWorkload, isDeleted: boolean): void {
    this.#limiter.onWorkloadChange(workload, isDeleted);
    if (isDeleted)
      this.#recorders
        .get(workload.metadata.namespace)
        ?.onWorkloadDeleted(workload);
  }

  /** Opens the recorders that are missing. Returns false if one has to wait for its caches. */
  async open(): Promise<boolean> {
    const missing = listConnections(this.#store)
      .map(({ namespace }) => namespace)
      .filter(
        namespace =>
          !this.#recorders.has(namespace) && this.#isAvailable(namespace),
      );
    const watermarks = await this.#loadWatermarks(
      missing.filter(namespace => this.#isReadable(namespace)),
    );
    for (const [namespace, watermark] of watermarks)
      this.#openRecorder(namespace, watermark);
    return missing.every(namespace => this.#recorders.has(namespace));
  }

  /** Stores how far the runs are recorded, and where some were skipped. */
  async sync(): Promise<void> {
    const namespaces = [...this.#recorders.keys()].filter(namespace =>
      this.#isReadable(namespace),
    );
    if (namespaces.length === 0) return;
    const { clusterUid } = this.#store;
    const now = this.#services.clock.now();
    const until =
      Math.floor((now.getTime() - MAX_END_DELAY_MS) / WATERMARK_STEP_MS) *
      WATERMARK_STEP_MS;
    const recorded = namespaces.filter(namespace =>
      this.#recorders.get(namespace)?.hasRecordedUntil(until),
    );
    // A restore of the database may have moved them back, or lost them.
    for (const [namespace, watermark] of await this.#loadWatermarks(
      namespaces,
    )) {
      const recorder = this.#recorders.get(namespace);
      if (!recorder) continue;
      recorder.watermark = watermark;
      if (!recorder.hasSkipped) continue;
      await this.#watermarks.recordSkip({ clusterUid, namespace }, now);
      recorder.hasSkipped = false;
    }
    await this.#watermarks.advance(clusterUid, recorded, new Date(until));
  }

  /** The namespaces that need a catch-up, and can have one. */
  listBehind(): string[] {
    return [...this.#recorders.keys()].filter(namespace =>
      this.#isBehind(namespace),
    );
  }

  /** Finds the runs that the watch has missed. For several namespaces, it lists the whole cluster, which only a pattern's role allows. */
  async catchUp(
    namespaces: readonly string[],
    signal: AbortSignal,
  ): Promise<void> {
    const catchUps = new Map(
      namespaces
        .filter(namespace => this.#isBehind(namespace))
        .map(namespace => [
          namespace,
          this.#recorders.get(namespace)?.startCatchUp(),
        ]),
    );
    if (catchUps.size === 0) return;
    const [only] = catchUps.size === 1 ? catchUps.keys() : [];
    for await (const page of this.#store.listFinishedWorkflows(only, signal))
      for (const namespace of new Set(
        page.map(({ metadata }) => metadata.namespace),
      ))
        catchUps
          .get(namespace)
          ?.add(
            page.filter(({ metadata }) => metadata.namespace === namespace),
          );
    for (const catchUp of catchUps.values()) catchUp?.finish();
  }

  async record(
    { namespace, name }: ObjectRef,
    signal: AbortSignal,
  ): Promise<RecordResult> {
    this.closeIfUnavailable(namespace);
    return (await this.#recorders.get(namespace)?.record(name, signal)) ?? {};
  }

  #openRecorder(namespace: string, watermark: Watermark): void {
    const connection = getConnection(this.#store, namespace);
    if (
      !connection ||
      this.#recorders.has(namespace) ||
      !this.#isAvailable(namespace)
    )
      return;
    const { limits, enqueue } = this.#options;
    const recorder = new RunRecorder(this.#services, this.#store, {
      connection,
      watermark,
      limits,
      limiter: this.#limiter,
      enqueue: (name, source) => enqueue({ namespace, name }, source),
    });
    this.#recorders.set(namespace, recorder);
    this.#limiter.add(namespace);
    for (const workflow of this.#store.externalWorkflows.list(namespace))
      recorder.onWorkflowChange(workflow, 'cached');
  }

  async #loadWatermarks(
    namespaces: readonly string[],
  ): Promise<Map<string, Watermark>> {
    if (namespaces.length === 0) return new Map();
    return this.#watermarks.load(
      this.#store.clusterUid,
      namespaces,
      this.#services.clock.now(),
    );
  }

  #isAvailable(namespace: string): boolean {
    const found = this.#store.resolve(namespace, RECORDED_KINDS);
    // A pattern's namespace can lack access for months. `onNamespaceChange` reports when that ends, so nothing polls.
    return (
      found.kind === 'connected' &&
      found.connection.showAllRuns === true &&
      (found.isListed ||
        !found.pattern ||
        found.problem?.reason === 'NotListed')
    );
  }

  #isReadable(namespace: string): boolean {
    const { isListed, problem } = this.#store.resolve(
      namespace,
      RECORDED_KINDS,
    );
    return isListed && !problem;
  }

  #isBehind(namespace: string): boolean {
    return (
      this.#recorders.get(namespace)?.isBehind === true &&
      this.#isReadable(namespace)
    );
  }
}
