import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ChangeListener } from '../CachedObjects';
import type { ObjectCache, ObjectRef, AccessProblem } from '../storedObjects';
import type { PatternWatches } from './PatternWatches';
import type { SharedWatch } from './SharedWatch';

interface Options<T extends { metadata: ObjectMeta }> {
  /** Has environments and exact entries. */
  others: ObjectCache<T>;
  patterns: PatternWatches;
  matchesPattern(namespace: string): boolean;
  openShared(onChange: ChangeListener<T>): SharedWatch<T>;
}

/**
 * Adds the namespaces of patterns to a cache. The name alone chooses the side that answers, so a name that matches a
 * pattern is never an environment.
 */
export class CombinedCache<
  T extends { metadata: ObjectMeta },
> implements ObjectCache<T> {
  readonly shared: SharedWatch<T>;
  readonly #options: Options<T>;
  readonly #listeners = new Set<ChangeListener<T>>();
  #hasAnswered = false;

  constructor(options: Options<T>) {
    this.#options = options;
    const notify: ChangeListener<T> = (object, isDeleted) => {
      for (const listener of this.#listeners) listener(object, isDeleted);
    };
    this.shared = options.openShared(notify);
    options.others.onChange((object, isDeleted) => {
      if (this.#isOther(object.metadata.namespace)) notify(object, isDeleted);
    });
  }

  /** A missing role for patterns must not hold up the other namespaces. */
  get synced(): boolean {
    const { others, patterns } = this.#options;
    this.#hasAnswered ||=
      this.shared.hasAnswered || patterns.problem !== undefined;
    return others.synced && this.#hasAnswered;
  }

  get problem(): string | undefined {
    return this.#options.others.problem;
  }

  hasSynced(namespace: string): boolean {
    const { others, patterns } = this.#options;
    if (this.#isOther(namespace)) return others.hasSynced(namespace);
    return (
      this.shared.getListNumber(namespace) > 0 &&
      patterns.getObstacle(namespace) === undefined
    );
  }

  getNamespaceProblem(namespace: string): AccessProblem | undefined {
    const { others, patterns } = this.#options;
    if (this.#isOther(namespace)) return others.getNamespaceProblem(namespace);
    return (
      patterns.getObstacle(namespace) ??
      this.shared.getNamespaceProblem(namespace)
    );
  }

  get(ref: ObjectRef): T | undefined {
    return this.#isOther(ref.namespace)
      ? this.#options.others.get(ref)
      : this.shared.get(ref);
  }

  list(namespace?: string): readonly T[] {
    const { others } = this.#options;
    if (namespace)
      return (this.#isOther(namespace) ? others : this.shared).list(namespace);
    return others
      .list()
      .filter(({ metadata }) => this.#isOther(metadata.namespace))
      .concat(this.shared.list());
  }

  onChange(listener: ChangeListener<T>): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #isOther(namespace: string): boolean {
    return !this.#options.matchesPattern(namespace);
  }
}
