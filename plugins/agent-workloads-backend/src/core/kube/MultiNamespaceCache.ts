import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ObjectCache, ObjectRef } from './storedObjects';

type Listener<T> = (object: T, deleted: boolean) => void;

/** The state of the search for namespaces. */
export interface NamespaceDiscoveryState {
  readonly synced: boolean;
  readonly problem: string | undefined;
}

/**
 * Combines the caches of several namespaces. With namespaces from config, all must be readable. With a selector,
 * anybody who labels a namespace could block the others. So each namespace then reports its own state in `listed` and
 * `problemIn`.
 */
export class MultiNamespaceCache<T extends { metadata: ObjectMeta }>
  implements ObjectCache<T>
{
  readonly #finding: NamespaceDiscoveryState | undefined;
  readonly #parts = new Map<
    string,
    { cache: ObjectCache<T>; unsubscribe: () => void }
  >();
  readonly #listeners = new Set<Listener<T>>();
  #synced = false;

  constructor(finding?: NamespaceDiscoveryState) {
    this.#finding = finding;
  }

  get synced(): boolean {
    const caches = [...this.#parts.values()].map(({ cache }) => cache);
    if (!this.#finding) return caches.every(cache => cache.synced);
    // Stays true: a later namespace reports its objects with its first list.
    this.#synced ||=
      this.#finding.synced &&
      caches.every(cache => cache.synced || cache.problem !== undefined);
    return this.#synced;
  }

  get problem(): string | undefined {
    if (this.#finding) return this.#finding.problem;
    return [...this.#parts.values()]
      .map(({ cache }) => cache.problem)
      .find(Boolean);
  }

  hasSynced(namespace: string): boolean {
    return this.#parts.get(namespace)?.cache.hasSynced(namespace) ?? false;
  }

  getNamespaceProblem(namespace: string): string | undefined {
    const part = this.#parts.get(namespace)?.cache;
    if (!part) return undefined;
    return part.problem ?? (part.synced ? undefined : 'not listed yet');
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
