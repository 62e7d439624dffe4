import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Clock } from '../runtime/Clock';
import { hasStatus, KubeApiError, toAccessProblem } from './errors';
import type { AccessProblem } from './storedObjects';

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

export interface WatchLoopOptions<T> {
  source: ListWatch<T>;
  clock: Clock;
  onError(error: unknown, retryInMs: number): void;
}

/** Receives what a loop reads. */
interface WatchHandler<T> {
  beforeList?(): void;
  /** Events may have been missed before each list. */
  onList(items: readonly T[]): void;
  /** By now, the loop is `synced` and has no `problem`. */
  afterList?(): void;
  onEvent(object: T, isDeleted: boolean): void;
  /** It is time to drop the objects that the source no longer keeps. */
  onEviction?(keep: (object: T) => boolean): void;
}

const BASE_DELAY_MS = 200;
const MAX_DELAY_MS = 30_000;
/** A watch that lasts this long has worked. An event doesn't show that, because a 410 can follow it at once. */
const STABLE_WATCH_MS = 30_000;
/** A watch that may have missed events is replaced by a list at most this often. */
const RELIST_INTERVAL_MS = 10 * 60_000;
/** By default, etcd can take two intervals of ten minutes to advance the version of a kind without changes. */
const MAX_VERSION_AGE_MS = 30 * 60_000;
const EVICTION_INTERVAL_MS = 10 * 60_000;

/**
 * Lists and watches one kind. After any error it lists again, with capped backoff or after the server's `Retry-After`.
 * It doesn't list while events or bookmarks show that the watch is alive.
 */
export class WatchLoop<T extends { metadata: ObjectMeta }> {
  readonly #options: WatchLoopOptions<T>;
  readonly #handler: WatchHandler<T>;
  readonly #abort = new AbortController();
  #synced = false;
  #problem: AccessProblem | undefined;
  #version = '';
  #versionChangedAt = 0;
  #evictedAt = 0;
  #failures = 0;
  /** The 410 errors since the last stable watch. */
  #expiries = 0;
  #running: Promise<void> | undefined;

  constructor(options: WatchLoopOptions<T>, handler: WatchHandler<T>) {
    this.#options = options;
    this.#handler = handler;
  }

  get synced(): boolean {
    return this.#synced;
  }

  get problem(): AccessProblem | undefined {
    return this.#problem;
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
      let isListed = false;
      try {
        await this.#list(signal);
        isListed = true;
        await this.#watchUntilListIsDue(signal);
      } catch (error) {
        if (signal.aborted) return;
        await this.#sleep(this.#handleError(error, isListed));
      }
    }
  }

  /** Reports an error, and returns how long to wait before the next list. */
  #handleError(error: unknown, isListed: boolean): number {
    const isExpired = hasStatus(error, 410);
    const count = isExpired ? ++this.#expiries : ++this.#failures;
    const retryInMs = getRetryDelay(error, count);
    // One 410 is routine. After more, the cache still follows the cluster as long as the lists succeed.
    if (!isExpired || (count > 1 && !isListed))
      this.#problem = toAccessProblem(error);
    if (!isExpired || count === 2) this.#options.onError(error, retryInMs);
    return retryInMs;
  }

  /** Continues the watch from its last version until a new list is due. */
  async #watchUntilListIsDue(signal: AbortSignal): Promise<void> {
    const listedAt = this.#now();
    const relistAt = listedAt + RELIST_INTERVAL_MS;
    let isTrusted = true;
    try {
      while (!signal.aborted && (isTrusted || this.#now() < relistAt)) {
        // Later events don't restore trust. After an etcd restore, a watch is silent until the versions have caught up,
        // and then continues without the changes in between.
        if (!(await this.#watch(signal))) isTrusted = false;
        this.#failures = 0;
        this.#evictIfDue();
        // Prevents a tight loop if the server ends every watch at once.
        await this.#sleep(BASE_DELAY_MS);
      }
    } finally {
      if (this.#now() - listedAt >= STABLE_WATCH_MS) this.#expiries = 0;
    }
  }

  /** A function of its own, because the watch loop would keep the listed objects in memory as long as it runs. */
  async #list(signal: AbortSignal): Promise<void> {
    this.#handler.beforeList?.();
    const listed = await this.#options.source.list(signal);
    this.#handler.onList(listed.items);
    this.#synced = true;
    this.#problem = undefined;
    this.#version = listed.resourceVersion;
    this.#versionChangedAt = this.#now();
    this.#handler.afterList?.();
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
    this.#handler.onEviction?.(keep);
  }

  #now(): number {
    return this.#options.clock.now().getTime();
  }

  #apply({ type, object }: WatchEvent<T>): void {
    this.#version = object.metadata.resourceVersion || this.#version;
    this.#failures = 0;
    if (type !== 'BOOKMARK') this.#handler.onEvent(object, type === 'DELETED');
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

function getRetryDelay(error: unknown, errorCount: number): number {
  const retryAfter =
    error instanceof KubeApiError ? (error.retryAfterMs ?? 0) : 0;
  const backoff = BASE_DELAY_MS * 2 ** (errorCount - 1);
  return Math.max(retryAfter, Math.min(MAX_DELAY_MS, backoff));
}
