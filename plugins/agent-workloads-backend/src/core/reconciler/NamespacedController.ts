import type { ClusterStore } from '../kube/ClusterStore';
import type { CachedKind } from '../kube/namespaces/ResolvedNamespace';
import {
  Controller,
  type ControllerOptions,
  type Reconcile,
} from '../runtime/Controller';
import type { Lane } from '../runtime/WorkQueue';
import { parseQueueKey, toQueueKey } from './queueKeys';

interface NamespacedControllerOptions extends ControllerOptions {
  /** The caches that a reconcile reads. By default, those that a run needs. */
  kinds?: readonly CachedKind[];
}

const POLL_MS = 1_000;

/**
 * A controller that skips a namespace until the caches have it, because its objects only look deleted until then. It
 * parks the namespace's keys, and takes them up again in their order and lanes. A key without a slash never waits.
 */
export class NamespacedController {
  readonly #store: ClusterStore;
  readonly #options: NamespacedControllerOptions;
  readonly #controller: Controller;
  /** By namespace. The namespace's key without a name polls for them all. */
  readonly #parked = new Map<string, Record<Lane, Set<string>>>();
  #unsubscribe = () => {};

  constructor(store: ClusterStore, options: NamespacedControllerOptions) {
    this.#store = store;
    this.#options = options;
    this.#controller = new Controller({
      ...options,
      reconcile: (key, signal) => this.#reconcile(key, signal),
    });
  }

  get backlog(): number {
    return this.#controller.backlog;
  }

  isWaitingFor(namespace: string): boolean {
    const { kinds } = this.#options;
    const { kind, isListed } = this.#store.resolve(namespace, kinds);
    return !isListed && kind !== 'unmanaged';
  }

  enqueue(key: string, lane: Lane = 'normal'): void {
    if (this.#mustWait(key)) this.#park(key, lane);
    else this.#controller.enqueue(key, lane);
  }

  start(): void {
    this.#unsubscribe = this.#store.onNamespaceChange(namespace => {
      if (this.#parked.has(namespace)) this.#poll(namespace);
    });
    this.#controller.start();
  }

  stop(): Promise<void> {
    this.#unsubscribe();
    return this.#controller.stop();
  }

  async #reconcile(key: string, signal: AbortSignal): ReturnType<Reconcile> {
    const { clock, reconcile } = this.#options;
    const isPoll = key.endsWith('/');
    if (!this.#mustWait(key))
      return isPoll
        ? this.#unpark(parseQueueKey(key).namespace)
        : reconcile(key, signal);
    if (!isPoll) return this.#park(key, 'low');
    const requeueAt = new Date(clock.now().getTime() + POLL_MS);
    return { requeueAt, keepsLane: true };
  }

  #mustWait(key: string): boolean {
    return key.includes('/') && this.isWaitingFor(parseQueueKey(key).namespace);
  }

  /** With a timer for each key, the order would depend on whose timer fires first. */
  #park(key: string, lane: Lane): void {
    const { namespace } = parseQueueKey(key);
    const parked = this.#parked.get(namespace) ?? {
      normal: new Set<string>(),
      low: new Set<string>(),
    };
    parked[lane].add(key);
    this.#parked.set(namespace, parked);
    this.#poll(namespace);
  }

  #poll(namespace: string): void {
    this.#controller.enqueue(toQueueKey({ namespace, name: '' }));
  }

  #unpark(namespace: string): void {
    const parked = this.#parked.get(namespace);
    this.#parked.delete(namespace);
    for (const lane of ['normal', 'low'] as const)
      parked?.[lane].forEach(key => this.#controller.enqueue(key, lane));
  }
}
