import type { Clock } from '../runtime/Clock';
import type { Namespace } from './storedObjects';
import { Reflector } from './Reflector';
import type { ListWatch } from './WatchLoop';

export interface NamespaceWatcherOptions {
  source: ListWatch<Namespace>;
  clock: Clock;
  onError(error: unknown, retryInMs: number): void;
  /** A namespace starts to match. */
  onCome(namespace: string): void;
  /** It no longer matches or was deleted. `onCome` follows if it was recreated. */
  onLeave(namespace: string): void;
}

/**
 * The namespaces that match a selector. A terminating namespace matches until it is gone, because
 * the controller must still archive its workloads.
 */
export class NamespaceWatcher {
  readonly #options: NamespaceWatcherOptions;
  readonly #reflector: Reflector<Namespace>;
  readonly #uids = new Map<string, string>();

  constructor(options: NamespaceWatcherOptions) {
    this.#options = options;
    this.#reflector = new Reflector(options);
    this.#reflector.onChange(({ metadata }, deleted) => {
      if (deleted) this.#handleDelete(metadata);
      else this.#handleAdd(metadata);
    });
  }

  /** Sorted by name. */
  get names(): readonly string[] {
    return [...this.#uids.keys()].sort();
  }

  get synced(): boolean {
    return this.#reflector.synced;
  }

  get problem(): string | undefined {
    return this.#reflector.problem;
  }

  has(namespace: string): boolean {
    return this.#uids.has(namespace);
  }

  isTerminating(name: string): boolean {
    const namespace = this.#reflector.get({ namespace: '', name });
    return namespace?.metadata.deletionTimestamp !== undefined;
  }

  start(): void {
    this.#reflector.start();
  }

  stop(): Promise<void> {
    return this.#reflector.stop();
  }

  #handleAdd({ name, uid }: Namespace['metadata']): void {
    const knownUid = this.#uids.get(name);
    if (knownUid === uid) return;
    // The watch missed a deletion. The new namespace has the same name but shares nothing with the old one.
    if (knownUid !== undefined) this.#options.onLeave(name);
    this.#uids.set(name, uid);
    this.#options.onCome(name);
  }

  #handleDelete({ name, uid }: Namespace['metadata']): void {
    if (this.#uids.get(name) !== uid) return;
    this.#uids.delete(name);
    this.#options.onLeave(name);
  }
}
