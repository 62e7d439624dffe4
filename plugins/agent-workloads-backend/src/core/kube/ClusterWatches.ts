import { once } from 'node:events';
import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { LoggerService } from '@backstage/backend-plugin-api';
import type { Clock } from '../runtime/Clock';
import type { Namespace, ObjectCache } from './storedObjects';
import { NamespaceWatcher } from './NamespaceWatcher';
import type { KubeHttp } from './KubeHttp';
import { KINDS, type KindInfo } from './kinds';
import { type CacheFilter, listWatch } from './listWatch';
import { MultiNamespaceCache } from './MultiNamespaceCache';
import { type ListWatch, Reflector } from './Reflector';
import type { Connection } from '../domain/pipeline/connected/Connection';

export interface ClusterWatchesOptions {
  /** Empty means all, unless `namespaceSelector` is set. */
  namespaces: readonly string[];
  /** Label selector of the namespaces. */
  namespaceSelector?: string;
  /** Watched in addition to the others. */
  connections?: readonly Connection[];
  http: KubeHttp;
  clock: Clock;
  logger: LoggerService;
}

interface Watch {
  start(): void;
  stop(): Promise<void>;
}

/** One kind in all watched namespaces. */
interface NamespacedWatchFactory {
  open(namespace: string): Watch;
  close(namespace: string): void;
}

const NO_OBJECTS: ListWatch<never> = {
  list: async () => ({ items: [], resourceVersion: '' }),
  async watch(_version, _onEvent, signal) {
    await once(signal, 'abort');
  },
};

/** All watches of a cluster: one per kind and namespace, or one per kind for all namespaces. */
export class ClusterWatches {
  readonly connections: ReadonlyMap<string, Connection>;
  readonly #options: ClusterWatchesOptions;
  readonly #namespaceWatcher: NamespaceWatcher | undefined;
  readonly #factories: NamespacedWatchFactory[] = [];
  readonly #staticWatches: Watch[] = [];
  readonly #watches = new Map<string, Watch[]>();
  readonly #stopping = new Set<Promise<unknown>>();
  readonly #listeners = new Set<(namespace: string) => void>();

  constructor(options: ClusterWatchesOptions) {
    this.#options = options;
    this.connections = new Map(
      options.connections?.map(connection => [
        connection.namespace,
        connection,
      ]),
    );
    const { namespaceSelector: labelSelector } = options;
    if (labelSelector === undefined) return;
    this.#namespaceWatcher = new NamespaceWatcher({
      source: listWatch<Namespace>(
        options.http,
        { ...KINDS.namespaces, labelSelector },
        undefined,
      ),
      clock: options.clock,
      onError: this.#createErrorLogger(KINDS.namespaces, ''),
      onCome: namespace => this.#addNamespace(namespace),
      onLeave: namespace => this.#removeNamespace(namespace),
    });
  }

  get all(): boolean {
    return !this.#namespaceWatcher && this.#options.namespaces.length === 0;
  }

  get names(): readonly string[] {
    if (this.all) return [];
    const environments =
      this.#namespaceWatcher?.names ?? this.#options.namespaces;
    return [...new Set([...environments, ...this.connections.keys()])];
  }

  has(namespace: string): boolean {
    if (this.connections.has(namespace)) return true;
    if (this.#namespaceWatcher) return this.#namespaceWatcher.has(namespace);
    return this.all || this.#options.namespaces.includes(namespace);
  }

  onNamespaceChange(listener: (namespace: string) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Watches a kind in the watched namespaces. */
  namespaced<T extends { metadata: ObjectMeta }>(
    kind: KindInfo,
  ): ObjectCache<T> {
    if (this.all) return this.clusterWide(kind);
    const cache = new MultiNamespaceCache<T>(
      this.#namespaceWatcher,
      this.connections,
    );
    const factory: NamespacedWatchFactory = {
      open: namespace => {
        const reflector = this.#createReflector<T>(kind, namespace);
        cache.add(namespace, reflector);
        return reflector;
      },
      close: namespace => cache.remove(namespace),
    };
    this.#factories.push(factory);
    // Register before starting: `synced` must be false until all namespaces are listed.
    for (const namespace of this.names)
      this.#staticWatches.push(factory.open(namespace));
    return cache;
  }

  /** Watches a kind only in the connected namespaces. */
  connected<T extends { metadata: ObjectMeta }>(
    kind: KindInfo,
    createFilter: (connection: Connection) => CacheFilter<T>,
  ): { cache: ObjectCache<T>; reflectors: ReadonlyMap<string, Reflector<T>> } {
    const cache = new MultiNamespaceCache<T>(undefined, this.connections);
    const reflectors = new Map<string, Reflector<T>>();
    for (const [namespace, connection] of this.connections) {
      const reflector = this.#createReflector(
        kind,
        namespace,
        createFilter(connection),
      );
      cache.add(namespace, reflector);
      reflectors.set(namespace, reflector);
      this.#staticWatches.push(reflector);
    }
    return { cache, reflectors };
  }

  /** Watches a kind in the whole cluster. */
  clusterWide<T extends { metadata: ObjectMeta }>(
    kind: KindInfo,
  ): ObjectCache<T> {
    const reflector = this.#createReflector<T>(kind, undefined);
    this.#staticWatches.push(reflector);
    return reflector;
  }

  start(): void {
    this.#staticWatches.forEach(watch => watch.start());
    this.#namespaceWatcher?.start();
  }

  async stop(): Promise<void> {
    await this.#namespaceWatcher?.stop();
    const watches = [
      ...this.#staticWatches,
      ...[...this.#watches.values()].flat(),
    ];
    await Promise.all([
      ...watches.map(watch => watch.stop()),
      ...this.#stopping,
    ]);
  }

  #addNamespace(namespace: string): void {
    if (this.connections.has(namespace)) return;
    const watches = this.#factories.map(factory => factory.open(namespace));
    this.#watches.set(namespace, watches);
    watches.forEach(watch => watch.start());
    this.#notifyListeners(namespace);
  }

  /** Only stops the watches: the objects may still exist. */
  #removeNamespace(namespace: string): void {
    if (this.connections.has(namespace)) return;
    const watches = this.#watches.get(namespace) ?? [];
    this.#watches.delete(namespace);
    const stopped = Promise.all(watches.map(watch => watch.stop()));
    this.#stopping.add(stopped);
    void stopped.finally(() => this.#stopping.delete(stopped));
    this.#factories.forEach(factory => factory.close(namespace));
    this.#notifyListeners(namespace);
  }

  #notifyListeners(namespace: string): void {
    for (const listener of this.#listeners) listener(namespace);
  }

  #createReflector<T extends { metadata: ObjectMeta }>(
    kind: KindInfo,
    namespace: string | undefined,
    keep?: CacheFilter<T>,
  ): Reflector<T> {
    // A connected namespace is no environment, and the backend may not read its ConfigMaps.
    const isAbsent =
      kind === KINDS.environments && this.connections.has(namespace ?? '');
    return new Reflector<T>({
      source: isAbsent
        ? NO_OBJECTS
        : listWatch<T>(this.#options.http, kind, namespace, keep),
      clock: this.#options.clock,
      onError: this.#createErrorLogger(kind, namespace ?? ''),
    });
  }

  #createErrorLogger({ kind, isNew }: KindInfo, namespace: string) {
    const { logger } = this.#options;
    let lastError = '';
    return (problem: unknown, retryInMs: number) => {
      const error = String(problem);
      // An older installation may lack this kind for months while its other kinds work.
      const level = isNew && error === lastError ? 'debug' : 'warn';
      lastError = error;
      logger[level]('Failed to watch resources', {
        kind,
        namespace,
        retryInMs,
        error,
      });
    };
  }
}
