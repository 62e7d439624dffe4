import { randomUUID } from 'node:crypto';
import { ConflictError, stringifyError } from '@backstage/errors';
import { Controller } from '../runtime/Controller';
import { LeaderLease } from '../runtime/LeaderLease';
import type { ClusterStore, ObjectRef } from '../kube/ClusterStore';
import { getNamespaceState } from '../kube/getNamespaceState';
import type { Service } from '../runtime/Service';
import type { ControlledCluster, OperatorOptions } from './OperatorOptions';
import { endRemoved } from './endRemoved';
import { PendingPods } from './PendingPods';
import { keyOf, refOf, workloadOf } from './keys';
import type { ReconcilerPorts } from './ports';
import { reconcile } from './reconcile';

/** A pass makes only a few reads and writes. If it takes this long, it hangs. */
const PASS_TIMEOUT_MS = 60_000;

/** State of this replica's caches and queue for one cluster. */
export interface ClusterHealth {
  cluster: string;
  /** True if all caches are filled and up to date. */
  healthy: boolean;
  message?: string;
  /** True if this replica reconciles the cluster. */
  leading: boolean;
  /** Workloads that wait for a pass or are in one. */
  backlog: number;
}

/** Reconciles one cluster while this replica leads. Maps changed objects to the workloads that they affect. */
export class ClusterOperator {
  readonly #cluster: ControlledCluster;
  readonly #store: ClusterStore;
  readonly #options: OperatorOptions;
  readonly #lease: LeaderLease | undefined;
  readonly #pendingPods = new PendingPods();
  readonly #featureControllers: readonly Service[];
  #controller: Controller | undefined;
  #unsubscribe: Array<() => void> = [];
  #stopping: Promise<void> = Promise.resolve();

  constructor(cluster: ControlledCluster, options: OperatorOptions) {
    const { store, lease: port } = cluster;
    this.#cluster = cluster;
    this.#store = store;
    this.#options = options;
    this.#featureControllers = (options.clusterControllers ?? []).map(create =>
      create(store),
    );
    const logger = options.logger.child({ cluster: store.name });
    this.#lease =
      port &&
      new LeaderLease({
        port,
        clock: options.clock,
        identity: options.identity,
        alone: options.leaderElection === false,
        onElected: () => {
          logger.info('elected: this replica reconciles');
          this.#run();
        },
        onLost: () => {
          // `stop()` ends the passes first and then releases the lease. That is no loss.
          if (!this.#controller) return;
          logger.warn('lost the lease: another replica may reconcile');
          void this.#halt();
        },
        onError: error =>
          logger.warn('lease was not renewed', {
            error: stringifyError(error),
          }),
      });
  }

  start(): void {
    const { workloads, workflows, templates, clusterTemplates, environments } =
      this.#store;
    this.#unsubscribe = [
      workloads.onChange(({ metadata }) => this.#changed(metadata)),
      workflows.onChange(({ metadata }) => {
        const ref = workloadOf(metadata);
        if (ref) this.#changed(ref);
      }),
      templates.onChange(({ metadata }) =>
        this.#enqueueNotStarted(metadata.namespace),
      ),
      environments.onChange(({ metadata }) =>
        this.#enqueueNotStarted(metadata.namespace),
      ),
      ...(clusterTemplates
        ? [clusterTemplates.onChange(() => this.#enqueueNotStarted(undefined))]
        : []),
      this.#store.onNamespaceChange(namespace => {
        if (this.#controller)
          void this.#enqueueUnended(this.#controller, namespace);
      }),
    ];
    // A restore changes no object in the cluster, but it may have lost what a waiting gate needs.
    const unsubscribe = this.#options.portal?.restores?.onRestore(cluster => {
      if (cluster === this.#store.name)
        workloads.list().forEach(({ metadata }) => this.#changed(metadata));
    });
    if (unsubscribe) this.#unsubscribe.push(unsubscribe);
    if (this.#lease) this.#lease.start();
    else this.#run();
  }

  async stop(): Promise<void> {
    this.#unsubscribe.forEach(unsubscribe => unsubscribe());
    await this.#halt();
    await this.#lease?.stop();
  }

  health(): ClusterHealth {
    const caches = this.#caches();
    const problem = caches.map(cache => cache.problem).find(Boolean);
    const synced = caches.every(cache => cache.synced);
    const message = problem ?? (synced ? undefined : 'not yet read');
    return {
      cluster: this.#store.name,
      healthy: message === undefined,
      ...(message !== undefined && { message }),
      leading: this.#controller !== undefined,
      backlog: this.#controller?.backlog ?? 0,
    };
  }

  #run(): void {
    if (this.#controller) return;
    const controller = this.#createController();
    this.#controller = controller;
    // The previous controller in this process may still be in its last pass.
    void this.#stopping.then(() => {
      if (this.#controller !== controller) return;
      controller.start();
      for (const other of this.#featureControllers) void other.start();
      const { workloads, workflows } = this.#store;
      for (const { metadata } of workloads.list())
        controller.enqueue(keyOf(metadata));
      // A Workflow may have outlived its workload while no replica led. Its finalizer still blocks its deletion.
      for (const { metadata } of workflows.list()) {
        const ref = workloadOf(metadata);
        if (ref) controller.enqueue(keyOf(ref));
      }
      void this.#enqueueUnended(controller);
    });
  }

  /** A workload may have been removed while no replica led. Then only the archive knows it. */
  async #enqueueUnended(
    controller: Controller,
    namespace?: string,
  ): Promise<void> {
    const { history, logger } = this.#options;
    const { name: cluster } = this.#store;
    try {
      for (const record of await history.unendedNames(cluster))
        if (namespace === undefined || namespace === record.namespace)
          controller.enqueue(keyOf(record));
    } catch (error) {
      logger.warn('archive was not read', {
        cluster,
        error: stringifyError(error),
      });
    }
  }

  async #halt(): Promise<void> {
    const controller = this.#controller;
    this.#controller = undefined;
    if (controller) this.#stopping = this.#end(controller);
    await this.#stopping;
  }

  async #end(controller: Controller): Promise<void> {
    await Promise.all(
      [controller, ...this.#featureControllers].map(one => one.stop()),
    );
  }

  #createController(): Controller {
    const { clock, concurrency, logger } = this.#options;
    const store = this.#store;
    return new Controller({
      clock,
      concurrency,
      timeoutMs: PASS_TIMEOUT_MS,
      isConflict: error => ConflictError.is(error),
      onError: (key, error, retryInMs) =>
        logger.warn('reconcile failed', {
          cluster: store.name,
          workload: key,
          retryInMs,
          error: stringifyError(error),
        }),
      reconcile: async (key, signal) => {
        const ref = refOf(key);
        switch (getNamespaceState(store, ref.namespace)) {
          case 'unwatched':
            await this.#leave(key);
            return {};
          case 'syncing':
            return { recheckAt: new Date(clock.now().getTime() + 1000) };
          default:
            break;
        }
        return reconcile(this.#ports(key), ref, signal);
      },
    });
  }

  /** Changes nothing in a namespace that the portal does not watch. If it is deleted, so are its workloads. */
  async #leave(key: string): Promise<void> {
    const ref = refOf(key);
    if (await this.#store.namespaceExists(ref.namespace)) return;
    await endRemoved(this.#ports(key), ref);
  }

  #ports(workload: string): ReconcilerPorts {
    const { artifactStores, logger } = this.#options;
    const { store, resolver, pipelinePolicies } = this.#cluster;
    return {
      ...this.#options,
      store,
      resolver,
      pipelinePolicies,
      pendingPods: this.#pendingPods,
      artifacts: artifactStores.of(store, refOf(workload).namespace),
      logger: logger.child({
        cluster: store.name,
        workload,
        reconcileId: randomUUID().slice(0, 8),
      }),
    };
  }

  #changed(ref: ObjectRef): void {
    this.#controller?.enqueue(keyOf(ref));
  }

  /** A changed template or environment may fix what keeps workloads from starting. */
  #enqueueNotStarted(namespace: string | undefined): void {
    for (const { metadata, status } of this.#store.workloads.list(namespace))
      if (!status?.argoWorkflow) this.#controller?.enqueue(keyOf(metadata));
  }

  #caches() {
    const { workloads, workflows, templates, clusterTemplates, environments } =
      this.#store;
    return [
      workloads,
      workflows,
      templates,
      environments,
      ...(clusterTemplates ? [clusterTemplates] : []),
    ];
  }
}
