import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  ObjectCache,
  ObjectRef,
  AccessProblem,
} from '../core/kube/ClusterStore';

/** A cache that can lag behind, like an informer's. */
export class InMemoryCache<
  T extends { metadata: ObjectMeta },
> implements ObjectCache<T> {
  readonly #objects = new Map<string, T>();
  readonly #listeners = new Set<(object: T, deleted: boolean) => void>();
  #held: Array<() => void> | undefined;
  synced = true;
  problem: string | undefined = undefined;
  /** Namespaces that could not be listed, with the reason. */
  readonly unlisted = new Map<string, string | AccessProblem>();

  hasSynced(namespace: string): boolean {
    return this.synced && !this.unlisted.has(namespace);
  }

  getNamespaceProblem(namespace: string): AccessProblem | undefined {
    const problem = this.problem ?? this.unlisted.get(namespace);
    return typeof problem === 'string'
      ? { reason: 'WatchFailed', message: problem }
      : problem;
  }

  get(ref: ObjectRef): T | undefined {
    return this.#objects.get(`${ref.namespace}/${ref.name}`);
  }

  list(namespace?: string): readonly T[] {
    return [...this.#objects.values()].filter(
      object => !namespace || object.metadata.namespace === namespace,
    );
  }

  onChange(listener: (object: T, deleted: boolean) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Applies a change now, or after `hold`. */
  receive(object: T, deleted: boolean): void {
    const change = () => {
      const { namespace, name } = object.metadata;
      const key = `${namespace ?? ''}/${name}`;
      if (deleted) this.#objects.delete(key);
      else this.#objects.set(key, object);
      for (const listener of this.#listeners) listener(object, deleted);
    };
    if (this.#held) this.#held.push(change);
    else change();
  }

  /** Hides changes until the returned function is called. */
  hold(): () => void {
    this.#held = [];
    return () => {
      const changes = this.#held ?? [];
      this.#held = undefined;
      changes.forEach(change => change());
    };
  }
}
