import { ForwardedError, stringifyError } from '@backstage/errors';
import type { ClusterStore, ObjectRef } from '../../core/kube/ClusterStore';
import { parseQueueKey, toQueueKey } from '../../core/reconciler/queueKeys';
import {
  Controller,
  type ControllerOptions,
} from '../../core/runtime/Controller';
import {
  GATELESS_RETENTION_MS,
  WatermarkStore,
} from '../../core/storage/WatermarkStore';
import type { ExternalRunServices } from './services';
import { GatePriority } from './GatePriority';
import { RUN_LIMITS } from './limits';
import { Refusals } from './Refusals';
import type { RunSource } from './RunRecorder';
import { RunRecorders } from './RunRecorders';
import { waitForRecord } from './waitForRecord';

const SYNC_INTERVAL_MS = 30_000;
const OPEN_RETRY_MS = 1_000;
const WAIT_MS = 5_000;
const OUTDATED_MS = 60_000;
const PAUSE_MS = 500;
const PRUNE_INTERVAL_MS = 60 * 60_000;
/** If more of the patterns' namespaces need a list, as after a restart or a relist of their watch, they share one. */
const MAX_SEPARATE_LISTS = 20;
/** The other keys have a slash. One without a name stands for the list of its namespace. */
const KEYS = { open: 'open', sync: 'sync', prune: 'prune', sharedList: 'list' };

interface Result {
  requeueAt?: Date;
  keepsLane?: boolean;
  /** The workload that a run has got. */
  created?: ObjectRef;
}

/** Records the runs that reach no gate, for one leader's term. It has queues of its own, so that it never delays a gate. */
export class AllRunsController {
  readonly #services: ExternalRunServices;
  readonly #store: ClusterStore;
  readonly #recorders: RunRecorders;
  readonly #gates: GatePriority;
  readonly #refusals = new Refusals();
  /** Records what the watch reports. It never waits for a list or an import. */
  readonly #news: Controller;
  /** Lists finished Workflows, and records what that finds. */
  readonly #backlog: Controller;
  #subscriptions: Array<() => void> = [];

  constructor(services: ExternalRunServices, store: ClusterStore) {
    const { clock, logger } = services;
    this.#services = services;
    this.#store = store;
    this.#gates = new GatePriority(store, clock);
    this.#recorders = new RunRecorders(services, store, {
      limits: RUN_LIMITS,
      enqueue: (run, source) => this.#enqueueRun(run, source),
    });
    const createController = (reconcile: ControllerOptions['reconcile']) =>
      new Controller({
        clock,
        concurrency: 1,
        // A list can have many pages.
        timeoutMs: 5 * 60_000,
        reconcile,
        onError: (workflow, error) =>
          logger.warn(
            'Failed to record the runs of a connected namespace, will retry',
            {
              cluster: store.name,
              workflow,
              error: stringifyError(error),
            },
          ),
      });
    this.#news = createController((key, signal) =>
      this.#reconcileNews(key, signal),
    );
    this.#backlog = createController((key, signal) =>
      this.#reconcileBacklog(key, signal),
    );
  }

  start(): void {
    const store = this.#store;
    const recorders = this.#recorders;
    this.#subscriptions = [
      store.onNamespaceChange(namespace => {
        recorders.closeIfUnavailable(namespace);
        this.#refusals.forget(namespace);
        this.#news.enqueue(KEYS.open);
      }),
      store.externalWorkflows.onChange((workflow, isDeleted) => {
        if (isDeleted || recorders.isEmpty) return;
        this.#gates.onWorkflowChange(workflow);
        recorders.onWorkflowChange(workflow);
      }),
      store.workloads.onChange((workload, isDeleted) =>
        recorders.onWorkloadChange(workload, isDeleted),
      ),
    ];
    this.#news.enqueue(KEYS.open);
    this.#news.enqueue(KEYS.sync);
    this.#backlog.enqueue(KEYS.prune, 'low');
    this.#news.start();
    this.#backlog.start();
  }

  async stop(): Promise<void> {
    this.#subscriptions.forEach(unsubscribe => unsubscribe());
    await Promise.all([this.#news.stop(), this.#backlog.stop()]);
  }

  #enqueueRun(run: ObjectRef, source: RunSource): void {
    const queue =
      source === 'watched' || source === 'cached' ? this.#news : this.#backlog;
    const lane =
      source === 'cached' || source === 'imported' ? 'low' : 'normal';
    queue.enqueue(toQueueKey(run), lane);
  }

  async #reconcileNews(key: string, signal: AbortSignal): Promise<Result> {
    if (key === KEYS.open) {
      const isComplete = await this.#recorders.open();
      this.#enqueueLists();
      return isComplete ? {} : this.#requeueAfter(OPEN_RETRY_MS);
    }
    if (key === KEYS.sync) {
      this.#news.enqueue(KEYS.open);
      await this.#recorders.sync();
      return this.#requeueAfter(SYNC_INTERVAL_MS);
    }
    if (this.#gates.isPaused) return this.#requeueAfter(PAUSE_MS);
    return this.#record(parseQueueKey(key), signal);
  }

  async #reconcileBacklog(key: string, signal: AbortSignal): Promise<Result> {
    if (key === KEYS.prune) return this.#prune();
    if (key === KEYS.sharedList) return this.#listTogether(signal);
    const ref = parseQueueKey(key);
    if (!ref.name)
      return this.#unlessRefused(ref, async () => {
        await this.#recorders.catchUp([ref.namespace], signal);
        return {};
      });
    const { created, ...result } = await this.#record(ref, signal);
    // One at a time, or these records would fill the workload controller's low lane, which new runs take too.
    if (created)
      await waitForRecord(this.#store, this.#services.clock, created, signal);
    return result;
  }

  async #record(run: ObjectRef, signal: AbortSignal): Promise<Result> {
    return this.#unlessRefused(run, async () => {
      const { mustWait, created } = await this.#recorders.record(run, signal);
      if (created) this.#refusals.forget(run.namespace);
      return mustWait ? this.#requeueAfter(WAIT_MS) : { created };
    });
  }

  async #unlessRefused(
    ref: ObjectRef,
    work: () => Promise<Result>,
  ): Promise<Result> {
    const { clock } = this.#services;
    if (this.#store.manifestProblem) return this.#requeueAfter(OUTDATED_MS);
    const requeueAt = this.#refusals.getRetryTime(ref, clock.now());
    if (requeueAt) return { requeueAt };
    try {
      return await work();
    } catch (error) {
      if (error instanceof ForwardedError) this.#refusals.add(ref, clock.now());
      throw error;
    }
  }

  #enqueueLists(): void {
    const behind = this.#recorders.listBehind();
    const isShared =
      behind.filter(this.#isByPattern).length > MAX_SEPARATE_LISTS;
    if (isShared) this.#backlog.enqueue(KEYS.sharedList);
    for (const namespace of behind)
      if (!isShared || !this.#isByPattern(namespace))
        this.#enqueueList(namespace);
  }

  #enqueueList(namespace: string): void {
    this.#backlog.enqueue(toQueueKey({ namespace, name: '' }));
  }

  async #listTogether(signal: AbortSignal): Promise<Result> {
    const namespaces = this.#recorders.listBehind().filter(this.#isByPattern);
    try {
      await this.#recorders.catchUp(namespaces, signal);
    } catch (error) {
      // The cluster's other Workflows can make the list too long to ever finish.
      namespaces.forEach(namespace => this.#enqueueList(namespace));
      this.#services.logger.warn(
        'Failed to list the finished Workflows of the cluster, will list each namespace',
        {
          cluster: this.#store.name,
          error: stringifyError(error),
        },
      );
    }
    return {};
  }

  async #prune(): Promise<Result> {
    const { clock, db, history } = this.#services;
    const store = this.#store;
    const before = new Date(clock.now().getTime() - GATELESS_RETENTION_MS);
    await history.pruneGateless(before);
    // No older run is recorded anyway.
    if (!store.problem)
      await new WatermarkStore(db).prune(
        store.clusterUid,
        before,
        namespace => store.resolve(namespace, []).kind === 'unmanaged',
      );
    return this.#requeueAfter(PRUNE_INTERVAL_MS);
  }

  readonly #isByPattern = (namespace: string): boolean =>
    this.#store.resolve(namespace, []).pattern !== undefined;

  #requeueAfter(ms: number): Result {
    return {
      requeueAt: new Date(this.#services.clock.now().getTime() + ms),
      keepsLane: true,
    };
  }
}
