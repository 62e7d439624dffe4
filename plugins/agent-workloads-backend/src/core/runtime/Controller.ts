import { setImmediate as immediately } from 'node:timers/promises';
import type { Clock } from './Clock';
import { getRetryAfterMs } from './retryWhenThrottled';
import { type Lane, WorkQueue } from './WorkQueue';

/** Reconciles one key. If it rejects, the controller retries in the same lane, with exponential backoff or after `Retry-After`. */
export type Reconcile = (
  key: string,
  signal: AbortSignal,
) => Promise<{
  /** When to reconcile again, in the low lane. Each result replaces the timer of the previous one. */
  requeueAt?: Date;
  /** The work couldn't start yet, so the key returns to the lane that it came from. */
  keepsLane?: boolean;
} | void>;

export interface ControllerOptions {
  reconcile: Reconcile;
  clock: Clock;
  /** Maximum number of concurrent reconciles. */
  concurrency: number;
  /** The controller aborts a reconcile that takes longer. */
  timeoutMs: number;
  /** True if another writer was faster. The controller then retries without `onError`. */
  isConflict?(error: unknown): boolean;
  onError(key: string, error: unknown, retryInMs: number): void;
}

/** Takes keys from a queue and reconciles them until `stop()`. Does not know what a key means. */
export class Controller {
  readonly #options: ControllerOptions;
  readonly #queue: WorkQueue;
  /** One for each running reconcile. With `AbortSignal.any`, a shared signal would keep their listeners forever. */
  readonly #aborts = new Set<AbortController>();
  #isStopped = false;
  #workers: Promise<void>[] = [];

  constructor(options: ControllerOptions) {
    this.#options = options;
    this.#queue = new WorkQueue(options.clock);
  }

  get backlog(): number {
    return this.#queue.size;
  }

  enqueue(key: string, lane?: Lane): void {
    this.#queue.add(key, lane);
  }

  start(): void {
    if (this.#workers.length > 0) return;
    this.#workers = Array.from({ length: this.#options.concurrency }, () =>
      this.#runWorker(),
    );
  }

  /** Aborts the running reconciles and waits for them to finish. */
  async stop(): Promise<void> {
    this.#queue.close();
    this.#isStopped = true;
    this.#aborts.forEach(abort => abort.abort());
    await Promise.all(this.#workers);
  }

  async #runWorker(): Promise<void> {
    for (;;) {
      const key = await this.#queue.take();
      if (key === undefined || this.#isStopped) return;
      await this.#reconcileKey(key);
      this.#queue.done(key);
      // Yield to the event loop: a reconcile may do no I/O, and thousands of those would block Backstage's requests.
      await immediately();
    }
  }

  async #reconcileKey(key: string): Promise<void> {
    const { reconcile, clock, timeoutMs, isConflict, onError } = this.#options;
    const abort = new AbortController();
    this.#aborts.add(abort);
    const cancel = clock.schedule(() => {
      const seconds = timeoutMs / 1000;
      abort.abort(new Error(`the pass took longer than ${seconds} s`));
    }, timeoutMs);
    const { signal } = abort;
    try {
      const { requeueAt, keepsLane } = (await reconcile(key, signal)) ?? {};
      this.#queue.forget(key);
      const lane = keepsLane ? this.#queue.getLane(key) : 'low';
      if (requeueAt) this.#queue.addAt(key, requeueAt, lane);
    } catch (error) {
      const retryInMs = this.#queue.addRateLimited(key, getRetryAfterMs(error));
      if (!isConflict?.(error) && !this.#isStopped)
        onError(key, error, retryInMs);
    } finally {
      cancel();
      this.#aborts.delete(abort);
    }
  }
}
