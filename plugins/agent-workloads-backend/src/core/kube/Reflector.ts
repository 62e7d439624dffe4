import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import type { Clock } from '../runtime/Clock';
import type { ObjectCache, ObjectRef } from './storedObjects';
import { hasStatus, KubeApiError } from './errors';

/** Lists and watches one kind, e.g. in one namespace. */
export interface ListWatch<T> {
  list(signal: AbortSignal): Promise<{ items: T[]; resourceVersion: string }>;
  /** Resolves when the server ends the watch. Rejects with a KubeApiError of 410 if the version is too old. */
  watch(
    resourceVersion: string,
    onEvent: (event: WatchEvent<T>) => void,
    signal: AbortSignal,
  ): Promise<void>;
  /** False if the cache no longer needs an object. That can change without an event of the object. */
  keep?(object: T): boolean;
}

export interface WatchEvent<T> {
  type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK';
  object: T;
}

export interface ReflectorOptions<T> {
  source: ListWatch<T>;
  clock: Clock;
  onError(error: unknown, retryInMs: number): void;
}

const BASE_DELAY_MS = 200;
const MAX_DELAY_MS = 30_000;
/** A watch that may have missed events is replaced by a list at most this often. */
const RELIST_INTERVAL_MS = 10 * 60_000;
/** By default, etcd can take two intervals of ten minutes to advance the version of a kind without changes. */
const MAX_VERSION_AGE_MS = 30 * 60_000;
const EVICTION_INTERVAL_MS = 10 * 60_000;

/**
 * Keeps a cache of one kind. After any error it lists again, with capped backoff or after the server's `Retry-After`.
 * Then it reports what changed meanwhile. It doesn't list while events or bookmarks show that the watch is alive.
 */
export class Reflector<T extends { metadata: ObjectMeta }>
  implements ObjectCache<T>
{
  readonly #options: ReflectorOptions<T>;
  readonly #listeners = new Set<(object: T, deleted: boolean) => void>();
  readonly #abort = new AbortController();
  #objects = new Map<string, T>();
  #synced = false;
  #problem: string | undefined;
  #version = '';
  #versionChangedAt = 0;
  #evictedAt = 0;
  #failures = 0;
  #lists = 0;
  #running: Promise<void> | undefined;

  constructor(options: ReflectorOptions<T>) {
    this.#options = options;
  }

  get synced(): boolean {
    return this.#synced;
  }

  get problem(): string | undefined {
    return this.#problem;
  }

  /** Events may have been missed before each list. */
  get lists(): number {
    return this.#lists;
  }

  /** A reflector has one scope, so its state holds for each namespace in it. */
  hasSynced(): boolean {
    return this.#synced;
  }

  getNamespaceProblem(): string | undefined {
    return this.#problem;
  }

  get({ namespace, name }: ObjectRef): T | undefined {
    return this.#objects.get(`${namespace}/${name}`);
  }

  list(namespace?: string): readonly T[] {
    const all = [...this.#objects.values()];
    return namespace
      ? all.filter(({ metadata }) => metadata.namespace === namespace)
      : all;
  }

  onChange(listener: (object: T, deleted: boolean) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Drops an object until its next event. Listeners see that as a deletion. */
  evict(ref: ObjectRef): void {
    const object = this.get(ref);
    if (!object) return;
    this.#objects.delete(toCacheKey(object));
    this.#notifyListeners(object, true);
  }

  start(): void {
    this.#running ??= this.#run();
  }

  async stop(): Promise<void> {
    this.#abort.abort();
    await this.#running;
  }

  async #run(): Promise<void> {
    const { signal } = this.#abort;
    while (!signal.aborted) {
      try {
        await this.#listAndWatch(signal);
      } catch (error) {
        if (signal.aborted) return;
        const retryInMs = this.#nextRetryDelay(error);
        if (!isGone(error)) {
          this.#problem = stringifyError(error);
          this.#options.onError(error, retryInMs);
        }
        await this.#sleep(retryInMs);
      }
    }
  }

  /** Continues the watch from its last version until a new list is due. */
  async #listAndWatch(signal: AbortSignal): Promise<void> {
    await this.#list(signal);
    const relistAt = this.#now() + RELIST_INTERVAL_MS;
    let isTrusted = true;
    while (!signal.aborted && (isTrusted || this.#now() < relistAt)) {
      // Later events don't restore trust. After an etcd restore, a watch is silent until the versions have caught up,
      // and then continues without the changes in between.
      if (!(await this.#watch(signal))) isTrusted = false;
      this.#failures = 0;
      this.#evictIfDue();
      // Prevents a tight loop if the server ends every watch at once.
      await this.#sleep(BASE_DELAY_MS);
    }
  }

  /** A function of its own, because the watch loop would keep the listed objects in memory as long as it runs. */
  async #list(signal: AbortSignal): Promise<void> {
    const listed = await this.#options.source.list(signal);
    this.#replace(listed.items);
    this.#synced = true;
    this.#lists += 1;
    this.#problem = undefined;
    this.#version = listed.resourceVersion;
    this.#versionChangedAt = this.#now();
  }

  /** Returns whether the watch was alive. A clean end doesn't show that: a proxy can end a watch that it never served. */
  async #watch(signal: AbortSignal): Promise<boolean> {
    let hasEvents = false;
    let wentBack = false;
    const from = this.#version;
    const onEvent = (event: WatchEvent<T>) => {
      this.#apply(event);
      hasEvents = true;
      wentBack ||= Number(this.#version) < Number(from);
    };
    await this.#options.source.watch(from, onEvent, signal);
    if (this.#version !== from) this.#versionChangedAt = this.#now();
    // An API server whose own cache is stuck repeats the same bookmark.
    const isStuck = this.#now() - this.#versionChangedAt >= MAX_VERSION_AGE_MS;
    return hasEvents && !wentBack && !isStuck;
  }

  #evictIfDue(): void {
    const { keep } = this.#options.source;
    if (!keep || this.#now() < this.#evictedAt + EVICTION_INTERVAL_MS) return;
    this.#evictedAt = this.#now();
    this.#replace(this.list().filter(keep));
  }

  #now(): number {
    return this.#options.clock.now().getTime();
  }

  #apply({ type, object }: WatchEvent<T>): void {
    this.#version = object.metadata.resourceVersion || this.#version;
    this.#failures = 0;
    if (type === 'BOOKMARK') return;
    const key = toCacheKey(object);
    if (type === 'DELETED') this.#objects.delete(key);
    else this.#objects.set(key, object);
    this.#notifyListeners(object, type === 'DELETED');
  }

  #replace(items: readonly T[]): void {
    const before = this.#objects;
    this.#objects = new Map(items.map(item => [toCacheKey(item), item]));
    for (const [key, item] of before)
      if (!this.#objects.has(key)) this.#notifyListeners(item, true);
    for (const [key, item] of this.#objects) {
      const old = before.get(key)?.metadata;
      const same =
        old?.resourceVersion === item.metadata.resourceVersion &&
        old.uid === item.metadata.uid;
      if (!same) this.#notifyListeners(item, false);
    }
  }

  #notifyListeners(object: T, deleted: boolean): void {
    for (const listener of this.#listeners) listener(object, deleted);
  }

  #nextRetryDelay(error: unknown): number {
    if (isGone(error)) return BASE_DELAY_MS;
    const retryAfter =
      error instanceof KubeApiError ? error.retryAfterMs ?? 0 : 0;
    const backoff = BASE_DELAY_MS * 2 ** Math.min(this.#failures, 20);
    this.#failures += 1;
    return Math.max(retryAfter, Math.min(MAX_DELAY_MS, backoff));
  }

  #sleep(ms: number): Promise<void> {
    const { signal } = this.#abort;
    return new Promise(resolve => {
      if (signal.aborted) {
        resolve();
        return;
      }
      const cancel = this.#options.clock.schedule(() => {
        signal.removeEventListener('abort', stop);
        resolve();
      }, ms);
      function stop() {
        cancel();
        resolve();
      }
      signal.addEventListener('abort', stop, { once: true });
    });
  }
}

function isGone(error: unknown) {
  return hasStatus(error, 410);
}

function toCacheKey({ metadata }: { metadata: ObjectMeta }) {
  return `${metadata.namespace ?? ''}/${metadata.name}`;
}
