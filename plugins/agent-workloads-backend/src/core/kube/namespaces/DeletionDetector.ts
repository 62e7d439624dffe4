import { hasStatus } from '../errors';
import { KINDS } from '../kinds';
import type { KubeApi } from '../KubeApi';
import type { Namespace } from '../storedObjects';
import type { ListWatch } from '../WatchLoop';

/**
 * Finds out whether the API server refuses a namespace's watch because the namespace is being deleted. Nothing watches
 * the Namespaces that config names, and their RoleBindings go first.
 */
export class DeletionDetector {
  readonly #api: KubeApi;
  readonly #terminating = new Set<string>();
  /** A missing namespace that was never listed is a mistake in config, and no deletion. */
  readonly #listed = new Set<string>();

  constructor(api: KubeApi) {
    this.#api = api;
  }

  /** Stays true after the deletion, until a namespace has this name again. */
  isTerminating(name: string): boolean {
    return this.#terminating.has(name);
  }

  /** Returns the same source, which now reads its Namespace before it reports a refusal. */
  follow<T>(source: ListWatch<T>, name: string): ListWatch<T> {
    const explain = async (error: unknown): Promise<never> => {
      if (hasStatus(error, 403)) await this.#check(name).catch(() => {});
      throw error;
    };
    return {
      ...source,
      list: async signal => {
        const listed = await source.list(signal).catch(explain);
        this.#listed.add(name);
        this.#terminating.delete(name);
        return listed;
      },
      watch: (...args) => source.watch(...args).catch(explain),
    };
  }

  async #check(name: string): Promise<void> {
    const found = await this.#api.read<Namespace>(KINDS.namespaces, { name });
    if (found ? found.metadata.deletionTimestamp : this.#listed.has(name))
      this.#terminating.add(name);
    else this.#terminating.delete(name);
  }
}
