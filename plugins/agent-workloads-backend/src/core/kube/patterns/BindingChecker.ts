import type { LoggerService } from '@backstage/backend-plugin-api';
import { stringifyError } from '@backstage/errors';
import type { Clock } from '../../runtime/Clock';
import { Controller } from '../../runtime/Controller';
import type { Lane } from '../../runtime/WorkQueue';
import type { KubeHttp } from '../KubeHttp';
import { reviewAccess } from '../reviewAccess';

interface Options {
  http: Pick<KubeHttp, 'request'>;
  clock: Clock;
  logger: LoggerService;
  /** A namespace has lost its RoleBinding, or has it again. */
  onChange(namespace: string): void;
}

/** The cluster-wide role can't do this. */
const BOUND_RIGHT = {
  verb: 'create',
  group: 'agent-workloads.io',
  resource: 'agentworkloads',
};
const MIN_DELAY_MS = 1_000;
const MAX_DELAY_MS = 30_000;

/** Finds the namespaces in which the backend has no RoleBinding. It asks about those again until they have one. */
export class BindingChecker {
  readonly #options: Options;
  readonly #controller: Controller;
  readonly #namespaces = new Set<string>();
  readonly #unboundSince = new Map<string, number>();

  constructor(options: Options) {
    this.#options = options;
    this.#controller = new Controller({
      clock: options.clock,
      concurrency: 2,
      timeoutMs: MAX_DELAY_MS,
      reconcile: namespace => this.#review(namespace),
      onError: (namespace, error, retryInMs) =>
        options.logger.warn('Failed to check permissions in a namespace', {
          namespace,
          retryInMs,
          error: stringifyError(error),
        }),
    });
  }

  /** False until a check has shown otherwise, so that a thousand checks don't delay the start. */
  isUnbound(namespace: string): boolean {
    return this.#unboundSince.has(namespace);
  }

  check(namespace: string, lane: Lane): void {
    this.#namespaces.add(namespace);
    this.#controller.enqueue(namespace, lane);
  }

  forget(namespace: string): void {
    this.#namespaces.delete(namespace);
    this.#unboundSince.delete(namespace);
  }

  start(): void {
    this.#controller.start();
  }

  stop(): Promise<void> {
    return this.#controller.stop();
  }

  async #review(namespace: string): Promise<{ requeueAt?: Date }> {
    const { http, clock, onChange } = this.#options;
    if (!this.#namespaces.has(namespace)) return {};
    const isBound = await reviewAccess(http, { ...BOUND_RIGHT, namespace });
    if (!this.#namespaces.has(namespace)) return {};
    if (isBound) {
      if (this.#unboundSince.delete(namespace)) onChange(namespace);
      return {};
    }
    const now = clock.now().getTime();
    const since = this.#unboundSince.get(namespace);
    this.#unboundSince.set(namespace, since ?? now);
    if (since === undefined) onChange(namespace);
    // kubectl creates the binding moments after the Namespace. However many stay unbound, they cost one call a second.
    const maxDelay = Math.max(
      MAX_DELAY_MS,
      this.#unboundSince.size * MIN_DELAY_MS,
    );
    const delay = Math.max(MIN_DELAY_MS, now - (since ?? now));
    return { requeueAt: new Date(now + Math.min(delay, maxDelay)) };
  }
}
