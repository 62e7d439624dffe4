import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { CachedObjects, type ChangeListener } from './CachedObjects';
import type { AccessProblem, ObjectCache, ObjectRef } from './storedObjects';
import { WatchLoop, type WatchLoopOptions } from './WatchLoop';

/** Keeps a cache of one kind. After an interruption, it reports what changed meanwhile. */
export class Reflector<
  T extends { metadata: ObjectMeta },
> implements ObjectCache<T> {
  readonly #loop: WatchLoop<T>;
  readonly #listeners = new Set<ChangeListener<T>>();
  readonly #objects = new CachedObjects<T>((object, isDeleted) => {
    for (const listener of this.#listeners) listener(object, isDeleted);
  });
  #lists = 0;

  constructor(options: WatchLoopOptions<T>) {
    const objects = this.#objects;
    this.#loop = new WatchLoop(options, {
      onList: items => {
        objects.replace(items);
        this.#lists += 1;
      },
      onEvent: (object, isDeleted) => objects.apply(object, isDeleted),
      onEviction: keep => objects.replace(objects.list().filter(keep)),
    });
  }

  get synced(): boolean {
    return this.#loop.synced;
  }

  get problem(): string | undefined {
    return this.#loop.problem?.message;
  }

  /** Events may have been missed before each list. */
  get lists(): number {
    return this.#lists;
  }

  /** A reflector has one scope, so its state holds for each namespace in it. */
  hasSynced(): boolean {
    return this.synced;
  }

  getNamespaceProblem(): AccessProblem | undefined {
    return this.#loop.problem;
  }

  get(ref: ObjectRef): T | undefined {
    return this.#objects.get(ref);
  }

  list(namespace?: string): readonly T[] {
    const all = this.#objects.list();
    return namespace
      ? all.filter(({ metadata }) => metadata.namespace === namespace)
      : all;
  }

  onChange(listener: ChangeListener<T>): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Drops an object until its next event. Listeners see that as a deletion. */
  evict(ref: ObjectRef): void {
    this.#objects.evict(ref);
  }

  start(): void {
    this.#loop.start();
  }

  stop(): Promise<void> {
    return this.#loop.stop();
  }
}
