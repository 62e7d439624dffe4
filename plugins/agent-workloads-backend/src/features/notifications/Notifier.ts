import {
  ARCHIVE_FINALIZER,
  LABELS,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ServiceUnavailableError, stringifyError } from '@backstage/errors';
import { computeDigest } from '../../core/domain/digest';
import { isOnlyWatched } from '../../core/domain/workload/externalRun';
import type { ClusterStore, ObjectRef } from '../../core/kube/ClusterStore';
import { NamespacedController } from '../../core/reconciler/NamespacedController';
import { parseQueueKey, toQueueKey } from '../../core/reconciler/queueKeys';
import { raceWithSignal } from '../../core/runtime/raceWithSignal';
import { BATCH_NAME_PREFIX } from './batchNotifications';
import { BatchNotifier } from './BatchNotifier';
import type { NotifierOptions, NotifierContext } from './NotifierContext';
import { pruneNotifications } from './pruneNotifications';
import { MAX_EVENT_AGE_MS, subtractMs } from './timing';
import { isLongFinished, listAttemptsToNotify } from './listAttemptsToNotify';
import { notifyForWorkload } from './notifyForWorkload';

/** Pages throughout Backstage wait on its notifications backend, so few are sent at a time. */
const CONCURRENCY = 2;
const RESYNC_RETRY_MS = 1_000;
const RECONCILE_TIMEOUT_MS = 60_000;
const PRUNE_INTERVAL_MS = 60 * 60_000;
/** The keys of workloads and batches have a slash. */
const PRUNE_KEY = 'prune';

/**
 * Sends notifications about the gates and runs of one cluster while this replica is the leader. It compares the archive
 * with the sent notifications, so none is lost when the process exits. It has its own queue, so it never delays a gate.
 */
export class Notifier {
  readonly #store: ClusterStore;
  readonly #options: NotifierOptions;
  #controller: NamespacedController | undefined;
  #unsubscribe = () => {};
  #failing = false;
  #cancelResync = () => {};

  constructor(store: ClusterStore, options: NotifierOptions) {
    this.#store = store;
    this.#options = options;
  }

  start(): void {
    const controller = new NamespacedController(this.#store, {
      // It works from the archive, so it only has to know what a namespace is.
      kinds: [],
      clock: this.#options.clock,
      concurrency: CONCURRENCY,
      timeoutMs: RECONCILE_TIMEOUT_MS,
      onError: (_key, error) => this.#logFailureOnce(error),
      reconcile: (key, signal) => this.#reconcile(key, signal),
    });
    this.#controller = controller;
    this.#unsubscribe = this.#followWorkloads(controller);
    controller.enqueue(PRUNE_KEY, 'low');
    controller.start();
    void this.#resync(controller);
  }

  async stop(): Promise<void> {
    this.#unsubscribe();
    this.#cancelResync();
    await this.#controller?.stop();
  }

  #followWorkloads(controller: NamespacedController): () => void {
    const { workloads } = this.#store;
    const { clock } = this.#options;
    const enqueue = ({ metadata }: AgentWorkload, lane?: 'low') => {
      controller.enqueue(toQueueKey(metadata), lane);
      const batch = metadata.labels?.[LABELS.batch];
      const name = `${BATCH_NAME_PREFIX}${batch}`;
      if (batch) controller.enqueue(toQueueKey({ ...metadata, name }), lane);
    };
    // A cache's first list reports every workload as changed. An old end is only news if it was just recorded.
    const unfinished = new Set<string>();
    for (const workload of workloads.list()) {
      if (!workload.status?.finishedAt)
        unfinished.add(toQueueKey(workload.metadata));
      if (listAttemptsToNotify(workload, [], clock.now()).length > 0)
        enqueue(workload, 'low');
    }
    // Removing the finalizer from a workload that has just ended is no news.
    const ends = new Map<string, string>();
    return workloads.onChange((workload, isDeleted) => {
      const { metadata, status } = workload;
      const key = toQueueKey(metadata);
      const end = ends.get(key);
      ends.delete(key);
      if (!isDeleted && status?.finishedAt) {
        if (metadata.finalizers?.includes(ARCHIVE_FINALIZER))
          ends.set(key, computeDigest(status));
        else if (end && end === computeDigest(status)) return;
      }
      const wasUnfinished = unfinished.delete(key);
      if (!isDeleted && !status?.finishedAt) unfinished.add(key);
      if (isDeleted || wasUnfinished || !isLongFinished(workload, clock.now()))
        enqueue(
          workload,
          isOnlyWatched(workload, undefined) ? 'low' : undefined,
        );
    });
  }

  /** Workloads may have been deleted while there was no leader. */
  async #resync(controller: NamespacedController): Promise<void> {
    const { log, clock } = this.#options;
    try {
      // This throws if the Lease was won before the cluster's identity was read.
      const { clusterUid } = this.#store;
      for (const ref of await log.listOpenWorkloads(clusterUid))
        controller.enqueue(toQueueKey(ref), 'low');
    } catch (error) {
      if (!(error instanceof ServiceUnavailableError))
        this.#logFailureOnce(error);
      else
        this.#cancelResync = clock.schedule(
          () => void this.#resync(controller),
          RESYNC_RETRY_MS,
        );
    }
  }

  /** Logs once per outage, not for each gate. */
  #logFailureOnce(error: unknown): void {
    if (this.#failing) return;
    this.#failing = true;
    this.#options.logger.warn(
      `Failed to send notifications about gates, will retry. Is @backstage/plugin-notifications-backend installed? ${stringifyError(
        error,
      )}`,
      { cluster: this.#store.name },
    );
  }

  async #reconcile(
    key: string,
    signal: AbortSignal,
  ): Promise<{ requeueAt?: Date }> {
    if (key === PRUNE_KEY) {
      await pruneNotifications(this.#store, this.#options);
      const now = this.#options.clock.now().getTime();
      return { requeueAt: new Date(now + PRUNE_INTERVAL_MS) };
    }
    const context: NotifierContext = {
      store: this.#store,
      options: this.#options,
      onSent: () => {
        this.#failing = false;
      },
    };
    const ref = parseQueueKey(key);
    const times = ref.name.startsWith(BATCH_NAME_PREFIX)
      ? await this.#notifyForBatch(ref, signal)
      : await notifyForWorkload(context, ref, signal);
    return times.length > 0 ? { requeueAt: new Date(Math.min(...times)) } : {};
  }

  async #notifyForBatch(
    ref: ObjectRef,
    signal: AbortSignal,
  ): Promise<number[]> {
    const { batches, clock, notifications } = this.#options;
    const { name: cluster, clusterUid } = this.#store;
    const id = ref.name.slice(BATCH_NAME_PREFIX.length);
    const batch = await batches.store.get(id);
    // A copied label can name a batch that another key or leader is responsible for.
    const isHere =
      batch?.launch.cluster === cluster &&
      batch.launch.namespace === ref.namespace;
    if (!batches || !isHere) return [];
    return new BatchNotifier(batch, {
      ...this.#options,
      batches,
      clusterUid,
      endedSince: subtractMs(clock.now(), MAX_EVENT_AGE_MS),
      send: (to, payload) =>
        raceWithSignal(notifications.send({ to, ...payload }), signal),
    }).reconcile();
  }
}
