import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ClusterStore, ObjectRef } from '../kube/ClusterStore';
import type { Clock } from '../runtime/Clock';

/** The watch may be broken, and a stop must still end the run. */
const MAX_WAIT_MS = 1_000;

/**
 * Knows the cached workloads that this controller has written since. Reconciling one would repeat the last reconcile, up
 * to a write that conflicts. An entry belongs to the cached object, so any event, deletion or new list ends it.
 */
export class ReplacedWorkloads {
  readonly #cache: ClusterStore['workloads'];
  readonly #clock: Clock;
  readonly #waitsUntil = new WeakMap<AgentWorkload, Date>();

  constructor(cache: ClusterStore['workloads'], clock: Clock) {
    this.#cache = cache;
    this.#clock = clock;
  }

  add(ref: ObjectRef, resourceVersion: string): void {
    const cached = this.#cache.get(ref);
    if (cached?.metadata.resourceVersion !== resourceVersion) return;
    const until = new Date(this.#clock.now().getTime() + MAX_WAIT_MS);
    this.#waitsUntil.set(cached, until);
  }

  /** Until when to wait for the watch. Undefined if the workload should be reconciled now. */
  getWaitEnd(ref: ObjectRef): Date | undefined {
    const cached = this.#cache.get(ref);
    const until = cached && this.#waitsUntil.get(cached);
    return until && until > this.#clock.now() ? until : undefined;
  }
}
