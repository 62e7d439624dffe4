import {
  type AgentWorkload,
  isFinalPhase,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getExternalWorkloadName,
  MAX_END_DELAY_MS,
  type ClusterStore,
  type Connection,
  type CoreServices,
  type Watermark,
  WatermarkStore,
  type Workflow,
  withoutMalformedFields,
} from '../../core';
import { cleanUpWorkload } from '../cleanup';
import { createExternalWorkload } from './createExternalWorkload';
import { GATELESS_RETENTION_MS, type RunLimits } from './limits';
import {
  isShown,
  listMissedRuns,
  toFinishedRun,
  type FinishedRun,
} from './listMissedRuns';
import { RecordIndex } from './RecordIndex';

const MAX_REMOVAL_TRIES = 3;

/**
 * Records the runs of one namespace with `showAllRuns`, for one leader's term. The watch reports them as they start and
 * end. A list makes up for what it may have missed, back to the watermark.
 */
export class RunRecorder {
  readonly #services: CoreServices;
  readonly #store: ClusterStore;
  readonly #connection: Connection;
  readonly #limits: RunLimits;
  readonly #watermarks: WatermarkStore;
  readonly #enqueue: (name: string) => void;
  /** The finished runs that wait for a record, by name. The watermark stays before them. */
  readonly #waiting = new Map<string, FinishedRun>();
  /** Undefined until the namespace's workloads are listed. */
  #records: RecordIndex | undefined;
  #watermark: Watermark | undefined;
  #lists = 0;
  #hasSkipped = false;

  constructor(
    services: CoreServices,
    store: ClusterStore,
    {
      connection,
      limits,
      enqueue,
    }: {
      connection: Connection;
      limits: RunLimits;
      enqueue(name: string): void;
    },
  ) {
    this.#limits = limits;
    this.#services = services;
    this.#store = store;
    this.#connection = connection;
    this.#watermarks = new WatermarkStore(services.db);
    this.#enqueue = enqueue;
  }

  onWorkflowChange(workflow: Workflow): void {
    const { metadata, status } = workflow;
    if (this.#hasWorkload(metadata) || !isShown(workflow, this.#connection))
      return;
    if (!status?.finishedAt) this.#enqueue(metadata.name);
    // Until the first list, that finds it in the right order, and within the limit of an import.
    else if (!this.#watermark) return;
    else if (
      this.#waiting.size < this.#limits.waiting ||
      this.#waiting.has(metadata.name)
    )
      this.#add(toFinishedRun(workflow));
    else {
      this.#hasSkipped = true;
      this.#store.evictExternalWorkflow(metadata);
    }
  }

  onWorkloadChange(workload: AgentWorkload, isDeleted: boolean): void {
    this.#records?.onChange(workload, isDeleted);
    const { namespace } = workload.metadata;
    const name = workload.spec.orchestration.workflowRef?.name ?? '';
    const workflow =
      isDeleted && this.#store.externalWorkflows.get({ namespace, name });
    if (!workflow) return;
    // A running one is recorded again.
    if (!isFinalPhase(workload.status?.phase) || !workflow.status?.finishedAt)
      this.onWorkflowChange(workflow);
  }

  /** Catches up if the watch was interrupted, and moves the watermark. Returns false while the namespace can't be read. */
  async sync(signal: AbortSignal): Promise<boolean> {
    const { workloads, externalWorkflows, clusterUid } = this.#store;
    const { namespace } = this.#connection;
    if (
      [workloads, externalWorkflows].some(
        cache =>
          !cache.hasSynced(namespace) || cache.getNamespaceProblem(namespace),
      )
    )
      return false;
    this.#records ??= new RecordIndex(workloads.list(namespace));
    const place = { clusterUid, namespace };
    const now = this.#services.clock.now();
    const watermark = await this.#watermarks.get(place, now);
    const lists = this.#store.countExternalLists(namespace);
    if (lists !== this.#lists) await this.#catchUp(watermark, signal);
    this.#watermark = watermark;
    this.#lists = lists;
    if (this.#hasSkipped) await this.#watermarks.recordSkip(place, now);
    this.#hasSkipped = false;
    const waiting = [...this.#waiting.values()].map(
      ({ finishedAt }) => finishedAt - 1,
    );
    await this.#watermarks.advance(
      place,
      new Date(Math.min(now.getTime() - MAX_END_DELAY_MS, ...waiting)),
    );
    return true;
  }

  /** Gives a Workflow its workload. Returns false if it must wait for that. */
  async record(name: string, signal: AbortSignal): Promise<boolean> {
    if (!this.#watermark) return false;
    const ref = { namespace: this.#connection.namespace, name };
    const run = this.#waiting.get(name);
    const cached = this.#store.externalWorkflows.get(ref);
    if (!run) {
      const isRunning =
        cached &&
        !cached.status?.finishedAt &&
        !cached.metadata.deletionTimestamp;
      return (
        !isRunning ||
        this.#hasWorkload(cached.metadata) ||
        this.#create(cached, signal)
      );
    }
    if (await this.#isRecorded(run)) {
      if (cached?.status?.finishedAt && !this.#hasWorkload(cached.metadata))
        this.#store.evictExternalWorkflow(ref);
    } else {
      const workflow =
        cached?.metadata.uid === run.uid
          ? cached
          : await this.#store.readWorkflow(ref);
      if (workflow?.metadata.uid !== run.uid)
        this.#hasSkipped ||=
          run.finishedAt > this.#watermark.connectedAt.getTime();
      else if (!(await this.#create(workflow, signal))) return false;
    }
    if (this.#waiting.get(name) === run) this.#waiting.delete(name);
    return true;
  }

  async #catchUp(watermark: Watermark, signal: AbortSignal): Promise<void> {
    const connectedAt = watermark.connectedAt.getTime();
    const since = this.#getEarliestEnd(watermark);
    const { runs, isCut } = await listMissedRuns(
      this.#store,
      this.#connection,
      { since, connectedAt, limits: this.#limits, signal },
    );
    this.#hasSkipped ||= isCut;
    runs.forEach(run => this.#add(run));
    this.#watermark = watermark;
    // Some ended during the list, and Argo may have deleted them since.
    for (const workflow of this.#store.externalWorkflows.list(
      this.#connection.namespace,
    ))
      if (!(toFinishedRun(workflow).finishedAt <= connectedAt))
        this.onWorkflowChange(workflow);
  }

  /** The archive may already have pruned a run that is older, so it can't tell whether that one was recorded. */
  #getEarliestEnd({ recordedUntil }: Watermark): number {
    const { clock, config } = this.#services;
    const keptMs = Math.min(
      GATELESS_RETENTION_MS,
      config.history.retentionMs ?? Infinity,
    );
    return Math.max(
      recordedUntil?.getTime() ?? 0,
      clock.now().getTime() - keptMs,
    );
  }

  #add(run: FinishedRun): void {
    this.#waiting.set(run.name, run);
    this.#enqueue(run.name);
  }

  #hasWorkload(workflow: { name: string; uid: string }): boolean {
    const { namespace } = this.#connection;
    return (
      this.#store.workloads.get({
        namespace,
        name: getExternalWorkloadName(workflow),
      }) !== undefined
    );
  }

  async #isRecorded(run: FinishedRun): Promise<boolean> {
    if (
      this.#hasWorkload(run) ||
      (this.#watermark &&
        run.finishedAt <= this.#getEarliestEnd(this.#watermark))
    )
      return true;
    const record = await this.#services.history.findByName({
      cluster: this.#store.name,
      namespace: this.#connection.namespace,
      name: getExternalWorkloadName(run),
    });
    // A retry in Argo starts the same Workflow anew.
    return (
      record !== undefined &&
      !(run.startedAt > Date.parse(record.startedAt ?? ''))
    );
  }

  async #create(workflow: Workflow, signal: AbortSignal): Promise<boolean> {
    if (!(await this.#makeRoom(signal))) return false;
    const isImported =
      toFinishedRun(workflow).finishedAt <=
      (this.#watermark?.connectedAt.getTime() ?? 0);
    await createExternalWorkload(this.#services, this.#store, {
      workflow: withoutMalformedFields(workflow),
      connection: this.#connection,
      isImported,
    });
    return true;
  }

  /** At the limit, it moves an old, ended record to the archive. Returns false if none has ended. */
  async #makeRoom(signal: AbortSignal): Promise<boolean> {
    const records = this.#records;
    if (!records) return false;
    // Runs with a gate don't wait for room, so there can be more than the limit.
    const isFull = () => records.size >= this.#limits.records;
    let hasRemoved = false;
    // The cleanup keeps a few, such as those that somebody has applied a manifest to.
    for (let tries = 0; tries < MAX_REMOVAL_TRIES && isFull(); tries += 1) {
      const next = records.takeNext();
      if (!next) break;
      const { isRemoved } = await cleanUpWorkload(
        { ...this.#services, store: this.#store, signal },
        next,
        { isEarly: true },
      );
      if (!isRemoved) continue;
      records.markRemoved(next);
      hasRemoved = true;
    }
    return hasRemoved || !isFull();
  }
}
