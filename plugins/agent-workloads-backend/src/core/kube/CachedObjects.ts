import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ObjectRef } from './storedObjects';

export type ChangeListener<T> = (object: T, isDeleted: boolean) => void;

/** The objects of a cache. Reports each change. */
export class CachedObjects<T extends { metadata: ObjectMeta }> {
  readonly #onChange: ChangeListener<T>;
  #objects = new Map<string, T>();

  constructor(onChange: ChangeListener<T>) {
    this.#onChange = onChange;
  }

  get(ref: ObjectRef): T | undefined {
    return this.#objects.get(toCacheKey(ref));
  }

  list(): T[] {
    return [...this.#objects.values()];
  }

  apply(object: T, isDeleted: boolean): void {
    const key = toCacheKey(object.metadata);
    if (isDeleted) this.#objects.delete(key);
    else this.#objects.set(key, object);
    this.#onChange(object, isDeleted);
  }

  /** Drops an object until its next event. That is reported as a deletion. */
  evict(ref: ObjectRef): void {
    const object = this.get(ref);
    if (object) this.apply(object, true);
  }

  /** Reports only what differs. */
  replace(items: readonly T[]): void {
    const before = this.#objects;
    this.#objects = new Map(
      items.map(item => [toCacheKey(item.metadata), item]),
    );
    for (const [key, item] of before)
      if (!this.#objects.has(key)) this.#onChange(item, true);
    for (const [key, item] of this.#objects) {
      const old = before.get(key)?.metadata;
      const same =
        old?.resourceVersion === item.metadata.resourceVersion &&
        old.uid === item.metadata.uid;
      if (!same) this.#onChange(item, false);
    }
  }
}

function toCacheKey({ namespace, name }: ObjectRef): string {
  return `${namespace ?? ''}/${name}`;
}
