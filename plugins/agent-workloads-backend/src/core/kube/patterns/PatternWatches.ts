import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { LoggerService } from '@backstage/backend-plugin-api';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import {
  connectByPattern,
  type ConnectionPattern,
} from '../../domain/pipeline/connected/patterns';
import type { Clock } from '../../runtime/Clock';
import { CachedObjects, type ChangeListener } from '../CachedObjects';
import { createWatchErrorLogger } from '../createWatchErrorLogger';
import { KINDS, type KindInfo } from '../kinds';
import type { KubeHttp } from '../KubeHttp';
import { type CacheFilter, listWatch, NO_OBJECTS } from '../listWatch';
import type { Namespace, AccessProblem } from '../storedObjects';
import { WatchLoop } from '../WatchLoop';
import { BindingChecker } from './BindingChecker';
import { SharedWatch } from './SharedWatch';

interface Options {
  findPattern(namespace: string): ConnectionPattern | undefined;
  /** Gains and loses the namespaces that patterns connect. */
  connections: Map<string, Connection>;
  onNamespaceChange(namespace: string): void;
  http: KubeHttp;
  clock: Clock;
  logger: LoggerService;
}

type AnyWatch = Omit<SharedWatch<never>, 'get' | 'list'>;

const UNBOUND: AccessProblem = {
  reason: 'Unbound',
  message:
    'the backend has no RoleBinding there. The Setup page has the command that adds it',
};

/** Connects the namespaces that match a pattern, with one watch of Namespaces and one for each kind. */
export class PatternWatches {
  readonly #options: Options;
  readonly #loop: WatchLoop<Namespace>;
  readonly #bindings: BindingChecker;
  readonly #watches: AnyWatch[] = [];
  readonly #namespaces = new CachedObjects<Namespace>((namespace, isDeleted) =>
    this.#handleChange(namespace, isDeleted),
  );
  /** Of the connected namespaces. */
  readonly #uids = new Map<string, string>();
  #wasInterrupted = false;

  constructor(options: Options) {
    this.#options = options;
    const { http, clock, logger, findPattern, onNamespaceChange } = options;
    this.#bindings = new BindingChecker({
      ...options,
      onChange: onNamespaceChange,
    });
    const source = listWatch<Namespace>(
      http,
      KINDS.namespaces,
      undefined,
      ({ metadata }, isDeleted) =>
        !isDeleted && findPattern(metadata.name) !== undefined,
    );
    const onError = createWatchErrorLogger(logger, KINDS.namespaces);
    this.#loop = new WatchLoop(
      { source, clock, onError },
      {
        beforeList: () => {
          this.#wasInterrupted = this.#loop.problem !== undefined;
        },
        onList: items => this.#namespaces.replace(items),
        afterList: () => {
          // Started earlier, they would have to list each namespace on its own.
          this.#watches.forEach(watch => watch.start());
          if (this.#wasInterrupted)
            [...this.#uids.keys()].forEach(name => onNamespaceChange(name));
        },
        onEvent: (namespace, isDeleted) =>
          this.#namespaces.apply(namespace, isDeleted),
      },
    );
  }

  /** Until then, a namespace only looks disconnected. */
  get synced(): boolean {
    return this.#loop.synced;
  }

  /** Why the backend doesn't know which namespaces have the label, or who owns them. */
  get problem(): AccessProblem | undefined {
    return this.#loop.problem;
  }

  /** Those whose name matches a pattern, whether they are connected or not. */
  get namespaces(): readonly Namespace[] {
    return this.#namespaces.list();
  }

  findWatchProblem(): AccessProblem | undefined {
    return [this, ...this.#watches].find(each => each.problem)?.problem;
  }

  isTerminating(name: string): boolean {
    const namespace = this.#namespaces.get({ namespace: '', name });
    return namespace?.metadata.deletionTimestamp !== undefined;
  }

  /** Why the backend must not act in a connected namespace, however current its objects are. */
  getObstacle(namespace: string): AccessProblem | undefined {
    if (this.#bindings.isUnbound(namespace)) return UNBOUND;
    return this.problem;
  }

  /** Call it before `start`. */
  watch<T extends { metadata: ObjectMeta }>(
    kind: KindInfo,
    onChange: ChangeListener<T>,
    createFilter?: (connection: Connection) => CacheFilter<T>,
  ): SharedWatch<T> {
    const { http, clock, logger, connections } = this.#options;
    const keep: CacheFilter<T> = (object, isDeleted) => {
      const connection = connections.get(object.metadata.namespace);
      if (!connection?.pattern) return false;
      return createFilter?.(connection)(object, isDeleted) ?? !isDeleted;
    };
    const watch = new SharedWatch<T>({
      // A connected namespace is no environment, and the backend may not read its ConfigMaps.
      createSource: namespace =>
        kind === KINDS.environments
          ? NO_OBJECTS
          : listWatch<T>(http, kind, namespace, keep),
      clock,
      onChange,
      onError: createWatchErrorLogger(logger, kind),
      onListed: namespace => {
        const isListed = this.#watches.every(
          each => each.getListNumber(namespace) > 0,
        );
        if (isListed) this.#options.onNamespaceChange(namespace);
      },
    });
    this.#watches.push(watch);
    return watch;
  }

  /** A refusal may mean that the namespace has lost its RoleBinding. */
  onForbidden(namespace: string): void {
    if (this.#uids.has(namespace)) this.#bindings.check(namespace, 'normal');
  }

  start(): void {
    this.#loop.start();
    this.#bindings.start();
  }

  async stop(): Promise<void> {
    await this.#loop.stop();
    await Promise.all(
      [this.#bindings, ...this.#watches].map(each => each.stop()),
    );
  }

  #handleChange({ metadata }: Namespace, isDeleted: boolean): void {
    const { connections, findPattern, onNamespaceChange } = this.#options;
    const { name, uid } = metadata;
    const pattern = isDeleted ? undefined : findPattern(name);
    const connection = pattern && connectByPattern(pattern, metadata);
    // With another uid, the watch missed a deletion. The new namespace shares nothing with the old one.
    if (this.#uids.has(name) && (!connection || this.#uids.get(name) !== uid))
      this.#disconnect(name);
    // The runs that were left when it was disconnected can end now.
    else if (isDeleted && findPattern(name)) onNamespaceChange(name);
    if (!connection) return;
    const known = connections.get(name);
    if (known?.owner === connection.owner && known.title === connection.title)
      return;
    connections.set(name, {
      ...connection,
      namespaceUid: uid,
      namespaceCreatedAt: metadata.creationTimestamp,
    });
    if (!this.#uids.has(name)) {
      this.#uids.set(name, uid);
      this.#watches.forEach(watch => watch.add(name));
      this.#bindings.check(name, this.synced ? 'normal' : 'low');
    }
    onNamespaceChange(name);
  }

  #disconnect(name: string): void {
    this.#uids.delete(name);
    this.#options.connections.delete(name);
    this.#bindings.forget(name);
    this.#watches.forEach(watch => watch.remove(name));
    this.#options.onNamespaceChange(name);
  }
}
