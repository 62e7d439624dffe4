import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Controller } from '../../runtime/Controller';
import { CachedObjects, type ChangeListener } from '../CachedObjects';
import { toAccessProblem } from '../errors';
import {
  type ObjectRef,
  type AccessProblem,
  NOT_LISTED,
} from '../storedObjects';
import { WatchLoop, type ListWatch, type WatchLoopOptions } from '../WatchLoop';

export interface SharedWatchOptions<T> extends Omit<
  WatchLoopOptions<T>,
  'source'
> {
  /** Without a namespace, for the whole cluster. */
  createSource(namespace?: string): ListWatch<T>;
  onChange: ChangeListener<T>;
  /** A namespace was listed for the first time. */
  onListed(namespace: string): void;
}

interface Part<T extends { metadata: ObjectMeta }> {
  objects: CachedObjects<T>;
  /** Zero until the namespace is listed. */
  listNumber: number;
  problem?: AccessProblem;
  /** The events that arrive while the namespace is listed on its own. */
  buffered?: Array<[object: T, isDeleted: boolean]>;
  /** Its own list can be newer than the next events of the watch. */
  isAhead?: boolean;
}

const LIST_TIMEOUT_MS = 5 * 60_000;

/**
 * Watches one kind in the whole cluster, and keeps the objects of the namespaces that were added. A namespace that is
 * added later is listed on its own, so the cost of connecting one doesn't depend on the number of others.
 */
export class SharedWatch<T extends { metadata: ObjectMeta }> {
  readonly #options: SharedWatchOptions<T>;
  readonly #loop: WatchLoop<T>;
  readonly #latecomers: Controller;
  readonly #parts = new Map<string, Part<T>>();
  /** The parts that the cluster-wide list in progress covers. Undefined while the watch runs. */
  #listing: ReadonlySet<Part<T>> | undefined = new Set();
  #lists = 0;

  constructor(options: SharedWatchOptions<T>) {
    this.#options = options;
    this.#loop = new WatchLoop(
      { ...options, source: options.createSource() },
      {
        beforeList: () => this.#beginList(),
        onList: items => this.#finishList(items),
        onEvent: (object, isDeleted) => this.#apply(object, isDeleted),
        onEviction: keep =>
          this.#parts.forEach(({ objects }) =>
            objects.replace(objects.list().filter(keep)),
          ),
      },
    );
    this.#latecomers = new Controller({
      clock: options.clock,
      concurrency: 1,
      timeoutMs: LIST_TIMEOUT_MS,
      reconcile: (namespace, signal) => this.#listAlone(namespace, signal),
      onError: (namespace, error, retryInMs) => {
        const part = this.#parts.get(namespace);
        if (part?.listNumber === 0) part.problem = toAccessProblem(error);
        options.onError(error, retryInMs);
      },
    });
  }

  /** True once the first cluster-wide list has succeeded or failed. */
  get hasAnswered(): boolean {
    return this.#loop.synced || this.#loop.problem !== undefined;
  }

  get problem(): AccessProblem | undefined {
    return this.#loop.problem;
  }

  /** Zero until the namespace is listed. Changes whenever its events may have been missed. */
  getListNumber(namespace: string): number {
    return this.#parts.get(namespace)?.listNumber ?? 0;
  }

  getNamespaceProblem(namespace: string): AccessProblem | undefined {
    const part = this.#parts.get(namespace);
    if (!part) return undefined;
    const waiting = part.listNumber === 0 ? NOT_LISTED : undefined;
    return this.problem ?? part.problem ?? waiting;
  }

  get(ref: ObjectRef): T | undefined {
    return this.#parts.get(ref.namespace)?.objects.get(ref);
  }

  list(namespace?: string): T[] {
    if (namespace) return this.#parts.get(namespace)?.objects.list() ?? [];
    return [...this.#parts.values()].flatMap(({ objects }) => objects.list());
  }

  evict(ref: ObjectRef): void {
    this.#parts.get(ref.namespace)?.objects.evict(ref);
  }

  add(namespace: string): void {
    const objects = new CachedObjects(this.#options.onChange);
    this.#parts.set(namespace, { objects, listNumber: 0 });
    if (!this.#listing) this.#latecomers.enqueue(namespace);
  }

  /** Reports the namespace's objects as deleted, though they may still exist. */
  remove(namespace: string): void {
    const part = this.#parts.get(namespace);
    this.#parts.delete(namespace);
    part?.objects.replace([]);
  }

  start(): void {
    this.#loop.start();
    this.#latecomers.start();
  }

  async stop(): Promise<void> {
    await Promise.all([this.#loop.stop(), this.#latecomers.stop()]);
  }

  #beginList(): void {
    this.#listing = new Set(this.#parts.values());
    // The watch will continue from this list, so it can't update an older one.
    for (const part of this.#listing) part.buffered = undefined;
  }

  #finishList(items: readonly T[]): void {
    const byNamespace = new Map<string, T[]>();
    for (const item of items) {
      const group = byNamespace.get(item.metadata.namespace) ?? [];
      group.push(item);
      byNamespace.set(item.metadata.namespace, group);
    }
    const covered = this.#listing;
    this.#listing = undefined;
    for (const [namespace, part] of this.#parts) {
      part.isAhead = false;
      if (covered?.has(part))
        this.#fill(namespace, part, byNamespace.get(namespace) ?? []);
      else this.#latecomers.enqueue(namespace);
    }
  }

  async #listAlone(namespace: string, signal: AbortSignal): Promise<void> {
    const part = this.#parts.get(namespace);
    if (part?.listNumber !== 0 || this.#listing) return;
    const events: Part<T>['buffered'] = [];
    part.buffered = events;
    try {
      const source = this.#options.createSource(namespace);
      const { items } = await source.list(signal);
      if (part.buffered !== events || this.#parts.get(namespace) !== part)
        return;
      part.isAhead = true;
      this.#fill(namespace, part, items);
      for (const [object, isDeleted] of events) this.#apply(object, isDeleted);
    } finally {
      part.buffered = undefined;
    }
  }

  #fill(namespace: string, part: Part<T>, items: readonly T[]): void {
    const isFirst = part.listNumber === 0;
    part.objects.replace(items);
    this.#lists += 1;
    part.listNumber = this.#lists;
    part.problem = undefined;
    if (isFirst) this.#options.onListed(namespace);
  }

  #apply(object: T, isDeleted: boolean): void {
    const { metadata } = object;
    const part = this.#parts.get(metadata.namespace);
    if (!part) return;
    if (part.listNumber === 0) {
      part.buffered?.push([object, isDeleted]);
      return;
    }
    const known = part.objects.get(metadata)?.metadata.resourceVersion;
    if (part.isAhead && Number(metadata.resourceVersion) < Number(known))
      return;
    part.objects.apply(object, isDeleted);
  }
}
