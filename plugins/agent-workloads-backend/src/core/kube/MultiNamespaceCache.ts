import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type ObjectCache,
  type ObjectRef,
  type AccessProblem,
  NOT_LISTED,
} from './storedObjects';

type Listener<T> = (object: T, deleted: boolean) => void;

/** The state of namespace discovery. */
export interface NamespaceDiscoveryState {
  readonly synced: boolean;
  readonly problem: string | undefined;
}

/**
 * Combines the caches of several namespaces. With namespaces from config, all must be readable. With a selector,
 * anybody who labels a namespace could block the others. So each namespace then reports its own state in `hasSynced`
 * and `getNamespaceProblem`. So does a namespace whose team can remove the backend's access: a connected one, or one
 * that is being deleted.
 */
export class MultiNamespaceCache<
  T extends { metadata: ObjectMeta },
> implements ObjectCache<T> {
  readonly #discovery: NamespaceDiscoveryState | undefined;
  readonly #parts = new Map<
    string,
    { cache: ObjectCache<T>; unsubscribe: () => void }
  >();
  readonly #listeners = new Set<Listener<T>>();
  readonly #mayFail: (namespace: string) => boolean;
  #synced = false;

  constructor(
    discovery?: NamespaceDiscoveryState,
    mayFail: (namespace: string) => boolean = () => false,
  ) {
    this.#mayFail = mayFail;
    this.#discovery = discovery;
  }

  get synced(): boolean {
    if (!this.#discovery)
      return [...this.#parts].every(
        ([namespace, { cache }]) =>
          cache.synced ||
          (this.#mayFail(namespace) && cache.problem !== undefined),
      );
    // Stays true: a later namespace reports its objects with its first list.
    this.#synced ||=
      this.#discovery.synced &&
      [...this.#parts.values()].every(
        ({ cache }) => cache.synced || cache.problem !== undefined,
      );
    return this.#synced;
  }

  get problem(): string | undefined {
    if (this.#discovery) return this.#discovery.problem;
    return [...this.#parts]
      .filter(([namespace]) => !this.#mayFail(namespace))
      .map(([, { cache }]) => cache.problem)
      .find(Boolean);
  }

  hasSynced(namespace: string): boolean {
    return this.#parts.get(namespace)?.cache.hasSynced(namespace) ?? false;
  }

  getNamespaceProblem(namespace: string): AccessProblem | undefined {
    const part = this.#parts.get(namespace)?.cache;
    if (!part) return undefined;
    return (
      part.getNamespaceProblem(namespace) ??
      (part.synced ? undefined : NOT_LISTED)
    );
  }

  get(ref: ObjectRef): T | undefined {
    return this.#parts.get(ref.namespace)?.cache.get(ref);
  }

  list(namespace?: string): readonly T[] {
    if (namespace) return this.#parts.get(namespace)?.cache.list() ?? [];
    return [...this.#parts.values()].flatMap(({ cache }) => cache.list());
  }

  onChange(listener: Listener<T>): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Adds a namespace. Start its cache afterwards, so that no change is lost. */
  add(namespace: string, cache: ObjectCache<T>): void {
    const unsubscribe = cache.onChange((object, deleted) =>
      this.#notifyListeners(object, deleted),
    );
    this.#parts.set(namespace, { cache, unsubscribe });
  }

  /** Removes a namespace. Reports its objects as deleted, and ignores later changes. */
  remove(namespace: string): void {
    const part = this.#parts.get(namespace);
    if (!part) return;
    part.unsubscribe();
    this.#parts.delete(namespace);
    for (const object of part.cache.list()) this.#notifyListeners(object, true);
  }

  #notifyListeners(object: T, deleted: boolean): void {
    for (const listener of this.#listeners) listener(object, deleted);
  }
}
