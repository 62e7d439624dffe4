import type { Clock } from './Clock';

const BASE_DELAY_MS = 5;
const MAX_DELAY_MS = 5 * 60_000;

/**
 * A deduplicating queue of keys, like client-go's workqueue. Only one worker processes a key at a time: a key that is
 * added meanwhile is queued again when the worker is done.
 */
export class WorkQueue {
  readonly #clock: Clock;
  readonly #ready: string[] = [];
  readonly #dirty = new Set<string>();
  readonly #active = new Set<string>();
  readonly #failures = new Map<string, number>();
  readonly #timers = new Map<string, { at: number; cancel: () => void }>();
  readonly #takers: Array<(key: string | undefined) => void> = [];
  #closed = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Number of keys that are queued or being processed. */
  get size(): number {
    return this.#dirty.size + this.#active.size;
  }

  add(key: string): void {
    if (this.#closed || this.#dirty.has(key)) return;
    this.#dirty.add(key);
    if (this.#active.has(key)) return;
    this.#dispatch(key);
  }

  /** Adds the key at the given time. If it is scheduled more than once, the earliest time wins. */
  addAt(key: string, time: Date): void {
    if (this.#closed) return;
    const at = time.getTime();
    const scheduled = this.#timers.get(key);
    if (scheduled && scheduled.at <= at) return;
    scheduled?.cancel();
    const delay = Math.max(0, at - this.#clock.now().getTime());
    const cancel = this.#clock.schedule(() => {
      this.#timers.delete(key);
      // Timers are limited to 24 days, so a longer one fires early.
      if (this.#clock.now().getTime() < at) this.addAt(key, time);
      else this.add(key);
    }, delay);
    this.#timers.set(key, { at, cancel });
  }

  /** Adds the key after a delay. The delay doubles with every call since `forget`. */
  addRateLimited(key: string): number {
    const failures = this.#failures.get(key) ?? 0;
    this.#failures.set(key, failures + 1);
    const delay = Math.min(
      MAX_DELAY_MS,
      BASE_DELAY_MS * 2 ** Math.min(failures, 30),
    );
    this.addAt(key, new Date(this.#clock.now().getTime() + delay));
    return delay;
  }

  /** Resets the delay of `addRateLimited`. */
  forget(key: string): void {
    this.#failures.delete(key);
  }

  /** Waits for the next key. Resolves to undefined if the queue is closed. Call `done` with the key afterwards. */
  take(): Promise<string | undefined> {
    if (this.#closed) return Promise.resolve(undefined);
    const key = this.#ready.shift();
    if (key !== undefined) return Promise.resolve(this.#markActive(key));
    return new Promise(resolve => this.#takers.push(resolve));
  }

  done(key: string): void {
    this.#active.delete(key);
    if (this.#dirty.has(key) && !this.#closed) this.#dispatch(key);
  }

  close(): void {
    this.#closed = true;
    for (const { cancel } of this.#timers.values()) cancel();
    this.#timers.clear();
    this.#ready.length = 0;
    this.#dirty.clear();
    for (const taker of this.#takers.splice(0)) taker(undefined);
  }

  #dispatch(key: string): void {
    const taker = this.#takers.shift();
    if (taker) taker(this.#markActive(key));
    else this.#ready.push(key);
  }

  #markActive(key: string): string {
    this.#dirty.delete(key);
    this.#active.add(key);
    return key;
  }
}
