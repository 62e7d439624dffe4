import {
  LABELS,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { LoggerService } from '@backstage/backend-plugin-api';
import type { Clock } from '../runtime/Clock';
import type { Namespace, ObjectCache, ObjectRef } from './storedObjects';
import { NamespaceWatcher } from './NamespaceWatcher';
import { KubeApi } from './KubeApi';
import { DeletionDetector } from './namespaces/DeletionDetector';
import type { KubeHttp } from './KubeHttp';
import { KINDS, type KindInfo } from './kinds';
import { type CacheFilter, listWatch, NO_OBJECTS } from './listWatch';
import { MultiNamespaceCache } from './MultiNamespaceCache';
import { Reflector } from './Reflector';
import type { Connection } from '../domain/pipeline/connected/Connection';
import {
  type ConnectionPattern,
  findPattern,
} from '../domain/pipeline/connected/patterns';
import { createWatchErrorLogger } from './createWatchErrorLogger';
import { CombinedCache } from './patterns/CombinedCache';
import type { PatternStatus } from './patterns/PatternStatus';
import { PatternWatches } from './patterns/PatternWatches';

export interface ClusterWatchesOptions {
  /** Empty means all, unless `namespaceSelector` is set. */
  namespaces: readonly string[];
  /** Label selector of the namespaces. */
  namespaceSelector?: string;
  /** Watched in addition to the others. */
  connections?: readonly Connection[];
  patterns?: readonly ConnectionPattern[];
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

/** One kind in the connected namespaces. */
export interface ConnectedWatch<T extends { metadata: ObjectMeta }> {
  cache: ObjectCache<T>;
  evict(ref: ObjectRef): void;
  /** Changes whenever events of the namespace may have been missed. */
  countLists(namespace: string): number;
}

/** All watches of a cluster: one per kind and namespace, or one per kind for all namespaces. Patterns add one per kind. */
export class ClusterWatches {
  readonly connections: ReadonlyMap<string, Connection>;
  readonly #options: ClusterWatchesOptions;
  readonly #exact: ReadonlyMap<string, Connection>;
  readonly #patternWatches: PatternWatches | undefined;
  readonly #namespaceWatcher: NamespaceWatcher | undefined;
  readonly #factories: NamespacedWatchFactory[] = [];
  readonly #staticWatches: Watch[] = [];
  readonly #watches = new Map<string, Watch[]>();
  readonly #stopping = new Set<Promise<unknown>>();
  readonly #listeners = new Set<(namespace: string) => void>();
  readonly #deletions: DeletionDetector;
  #allEnvironments: ObjectCache<{ metadata: ObjectMeta }> | undefined;

  constructor(options: ClusterWatchesOptions) {
    this.#options = options;
    this.#deletions = new DeletionDetector(new KubeApi(options.http));
    this.#exact = new Map(
      options.connections?.map(connection => [
        connection.namespace,
        connection,
      ]),
    );
    const connections = new Map(this.#exact);
    this.connections = connections;
    if (options.patterns?.length)
      this.#patternWatches = new PatternWatches({
        ...options,
        connections,
        findPattern: namespace => this.findPattern(namespace),
        onNamespaceChange: namespace => this.notifyListeners(namespace),
      });
    const { namespaceSelector: labelSelector } = options;
    if (labelSelector === undefined) return;
    this.#namespaceWatcher = new NamespaceWatcher({
      source: listWatch<Namespace>(
        options.http,
        { ...KINDS.namespaces, labelSelector },
        undefined,
      ),
      clock: options.clock,
      onError: createWatchErrorLogger(options.logger, KINDS.namespaces),
      onCome: namespace => this.#addNamespace(namespace),
      onLeave: namespace => this.#removeNamespace(namespace),
    });
  }

  get all(): boolean {
    return !this.#namespaceWatcher && this.#options.namespaces.length === 0;
  }

  get names(): readonly string[] {
    if (this.all) return [];
    const environments = this.#listEnvironmentNames().filter(
      name => !this.findPattern(name),
    );
    return [...new Set([...environments, ...this.connections.keys()])];
  }

  /** False while the backend doesn't know which namespaces the patterns connect. */
  get patternsSynced(): boolean {
    return this.#patternWatches?.synced ?? true;
  }

  findPattern(namespace: string): ConnectionPattern | undefined {
    if (this.#exact.has(namespace)) return undefined;
    return findPattern(this.#options.patterns ?? [], namespace);
  }

  getPatternStatus(): PatternStatus {
    const namespaces = this.#patternWatches?.namespaces ?? [];
    const environments = [
      ...namespaces
        .filter(
          ({ metadata }) => metadata.labels?.[LABELS.environment] === 'true',
        )
        .map(({ metadata }) => metadata.name),
      ...this.#listEnvironmentNames(),
      ...(this.#allEnvironments?.list() ?? []).map(
        ({ metadata }) => metadata.namespace,
      ),
    ].filter(name => this.findPattern(name) && !this.connections.has(name));
    return {
      problem: this.#patternWatches?.findWatchProblem(),
      namespaces,
      environments: [...new Set(environments)],
    };
  }

  onForbidden(namespace: string): void {
    this.#patternWatches?.onForbidden(namespace);
  }

  has(namespace: string): boolean {
    if (this.connections.has(namespace)) return true;
    if (this.findPattern(namespace)) return false;
    if (this.#namespaceWatcher) return this.#namespaceWatcher.has(namespace);
    return this.all || this.#options.namespaces.includes(namespace);
  }

  isTerminating(namespace: string): boolean {
    return [this.#deletions, this.#patternWatches, this.#namespaceWatcher].some(
      source => source?.isTerminating(namespace),
    );
  }

  onNamespaceChange(listener: (namespace: string) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Watches a kind in the watched namespaces. */
  namespaced<T extends { metadata: ObjectMeta }>(
    kind: KindInfo,
  ): ObjectCache<T> {
    const cache = this.all ? this.#watchAll<T>(kind) : this.#watchEach<T>(kind);
    return this.#addPatterns(cache, kind) ?? cache;
  }

  /** Watches a kind only in the connected namespaces, or in those that need it. */
  connected<T extends { metadata: ObjectMeta }>(
    kind: KindInfo,
    createFilter: (connection: Connection) => CacheFilter<T>,
    isNeeded: (connection: Connection) => boolean = () => true,
  ): ConnectedWatch<T> {
    const cache = new MultiNamespaceCache<T>(undefined, () => true);
    const reflectors = new Map<string, Reflector<T>>();
    for (const [namespace, connection] of this.#exact) {
      if (!isNeeded(connection)) continue;
      const reflector = this.#createReflector(
        kind,
        namespace,
        createFilter(connection),
      );
      cache.add(namespace, reflector);
      reflectors.set(namespace, reflector);
      this.#staticWatches.push(reflector);
    }
    const combined = this.#options.patterns?.some(isNeeded)
      ? this.#addPatterns(cache, kind, createFilter)
      : undefined;
    return {
      cache: combined ?? cache,
      evict: ref =>
        (reflectors.get(ref.namespace) ?? combined?.shared)?.evict(ref),
      countLists: namespace =>
        reflectors.get(namespace)?.lists ??
        combined?.shared.getListNumber(namespace) ??
        0,
    };
  }

  /** Watches a kind in the whole cluster. */
  clusterWide<T extends { metadata: ObjectMeta }>(
    kind: KindInfo,
    keep?: CacheFilter<T>,
  ): ObjectCache<T> {
    const reflector = this.#createReflector<T>(kind, undefined, keep);
    this.#staticWatches.push(reflector);
    return reflector;
  }

  start(): void {
    this.#staticWatches.forEach(watch => watch.start());
    this.#namespaceWatcher?.start();
    this.#patternWatches?.start();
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
      this.#patternWatches?.stop(),
    ]);
  }

  #listEnvironmentNames(): readonly string[] {
    return this.#namespaceWatcher?.names ?? this.#options.namespaces;
  }

  #watchEach<T extends { metadata: ObjectMeta }>(
    kind: KindInfo,
  ): ObjectCache<T> {
    const cache = new MultiNamespaceCache<T>(
      this.#namespaceWatcher,
      namespace => this.#exact.has(namespace) || this.isTerminating(namespace),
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

  #watchAll<T extends { metadata: ObjectMeta }>(
    kind: KindInfo,
  ): ObjectCache<T> {
    if (!this.#patternWatches) return this.clusterWide(kind);
    if (kind !== KINDS.environments)
      return this.clusterWide<T>(
        kind,
        ({ metadata }, isDeleted) =>
          !isDeleted && !this.findPattern(metadata.namespace),
      );
    // Setup names the environments that a pattern hides.
    const environments = this.clusterWide<T>(kind);
    this.#allEnvironments = environments;
    return environments;
  }

  #addPatterns<T extends { metadata: ObjectMeta }>(
    others: ObjectCache<T>,
    kind: KindInfo,
    createFilter?: (connection: Connection) => CacheFilter<T>,
  ): CombinedCache<T> | undefined {
    const patterns = this.#patternWatches;
    return (
      patterns &&
      new CombinedCache<T>({
        others,
        patterns,
        matchesPattern: namespace => this.findPattern(namespace) !== undefined,
        openShared: onChange => patterns.watch(kind, onChange, createFilter),
      })
    );
  }

  #addNamespace(namespace: string): void {
    if (this.#exact.has(namespace) || this.findPattern(namespace)) return;
    const watches = this.#factories.map(factory => factory.open(namespace));
    this.#watches.set(namespace, watches);
    watches.forEach(watch => watch.start());
    this.notifyListeners(namespace);
  }

  /** Only stops the watches: the objects may still exist. */
  #removeNamespace(namespace: string): void {
    if (this.#exact.has(namespace) || this.findPattern(namespace)) return;
    const watches = this.#watches.get(namespace) ?? [];
    this.#watches.delete(namespace);
    const stopped = Promise.all(watches.map(watch => watch.stop()));
    this.#stopping.add(stopped);
    void stopped.finally(() => this.#stopping.delete(stopped));
    this.#factories.forEach(factory => factory.close(namespace));
    this.notifyListeners(namespace);
  }

  notifyListeners(namespace: string): void {
    for (const listener of this.#listeners) listener(namespace);
  }

  #createReflector<T extends { metadata: ObjectMeta }>(
    kind: KindInfo,
    namespace: string | undefined,
    keep?: CacheFilter<T>,
  ): Reflector<T> {
    // A connected namespace is no environment, and the backend may not read its ConfigMaps.
    const isAbsent =
      kind === KINDS.environments && this.#exact.has(namespace ?? '');
    const source = listWatch<T>(this.#options.http, kind, namespace, keep);
    const isInConfig =
      !this.#namespaceWatcher || this.#exact.has(namespace ?? '');
    const followed =
      namespace && isInConfig
        ? this.#deletions.follow(source, namespace)
        : source;
    return new Reflector<T>({
      source: isAbsent ? NO_OBJECTS : followed,
      clock: this.#options.clock,
      onError: createWatchErrorLogger(this.#options.logger, kind, namespace),
    });
  }
}
