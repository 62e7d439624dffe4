import type { Clock } from './Clock';
import { KeyQueue } from './KeyQueue';

const BASE_DELAY_MS = 5;
const MAX_DELAY_MS = 5 * 60_000;
/** The low lane gets a turn after this many normal keys, so that startup and deadlines finish under any load. */
const MAX_OVERTAKES = 9;

/** `low` is for work that nobody waits for: startup, timers, and wake-ups of many keys at once. */
export type Lane = 'normal' | 'low';

interface Timer {
  at: number;
  lane: Lane;
  cancel(): void;
}

/**
 * A deduplicating queue of keys, like client-go's workqueue. Only one worker processes a key at a time: a key that is
 * added meanwhile is queued again when the worker is done. A key that is added to both lanes takes the normal one.
 */
export class WorkQueue {
  readonly #clock: Clock;
  readonly #ready = { normal: new KeyQueue(), low: new KeyQueue() };
  readonly #dirty = new Map<string, Lane>();
  readonly #active = new Map<string, Lane>();
  readonly #failures = new Map<string, number>();
  readonly #timers = new Map<string, Timer>();
  readonly #takers: Array<(key: string | undefined) => void> = [];
  #overtakes = 0;
  #closed = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Number of keys that are queued or being processed. */
  get size(): number {
    return this.#dirty.size + this.#active.size;
  }

  /** The lane from which a worker took the key that it is processing. */
  getLane(key: string): Lane {
    return this.#active.get(key) ?? 'normal';
  }

  add(key: string, lane: Lane = 'normal'): void {
    const queued = this.#dirty.get(key);
    if (this.#closed || queued === lane || queued === 'normal') return;
    this.#dirty.set(key, lane);
    if (this.#active.has(key)) return;
    this.#ready.low.delete(key);
    this.#dispatch(key, lane);
  }

  /** Adds the key at the given time. If it is scheduled more than once, the earliest time and the faster lane win. */
  addAt(key: string, time: Date, wanted: Lane = 'low'): void {
    if (this.#closed) return;
    const scheduled = this.#timers.get(key);
    const at = Math.min(time.getTime(), scheduled?.at ?? Infinity);
    const lane = scheduled?.lane === 'normal' ? 'normal' : wanted;
    scheduled?.cancel();
    const delay = Math.max(0, at - this.#clock.now().getTime());
    const cancel = this.#clock.schedule(() => {
      this.#timers.delete(key);
      // Timers are limited to 24 days, so a longer one fires early.
      if (this.#clock.now().getTime() < at) this.addAt(key, new Date(at), lane);
      else this.add(key, lane);
    }, delay);
    this.#timers.set(key, { at, lane, cancel });
  }

  /** Adds the key to its current lane after a delay. The delay doubles with every call since `forget`. */
  addRateLimited(key: string, minDelayMs: number = 0): number {
    const failures = this.#failures.get(key) ?? 0;
    this.#failures.set(key, failures + 1);
    const delay = Math.min(
      MAX_DELAY_MS,
      Math.max(minDelayMs, BASE_DELAY_MS * 2 ** Math.min(failures, 30)),
    );
    const retryAt = new Date(this.#clock.now().getTime() + delay);
    this.addAt(key, retryAt, this.getLane(key));
    return delay;
  }

  /** Resets the delay of `addRateLimited`, and cancels the key's timer. */
  forget(key: string): void {
    this.#failures.delete(key);
    this.#timers.get(key)?.cancel();
    this.#timers.delete(key);
  }

  /** Waits for the next key. Resolves to undefined if the queue is closed. Call `done` with the key afterwards. */
  take(): Promise<string | undefined> {
    if (this.#closed) return Promise.resolve(undefined);
    const key = this.#shift();
    if (key !== undefined) return Promise.resolve(this.#markActive(key));
    return new Promise(resolve => this.#takers.push(resolve));
  }

  done(key: string): void {
    this.#active.delete(key);
    const lane = this.#dirty.get(key);
    if (lane) this.#dispatch(key, lane);
  }

  close(): void {
    this.#closed = true;
    for (const { cancel } of this.#timers.values()) cancel();
    this.#timers.clear();
    this.#dirty.clear();
    for (const taker of this.#takers.splice(0)) taker(undefined);
  }

  #shift(): string | undefined {
    const { normal, low } = this.#ready;
    if (low.size === 0) return normal.shift();
    const overtakes = normal.size > 0 && this.#overtakes < MAX_OVERTAKES;
    this.#overtakes = overtakes ? this.#overtakes + 1 : 0;
    return overtakes ? normal.shift() : low.shift();
  }

  #dispatch(key: string, lane: Lane): void {
    const taker = this.#takers.shift();
    if (taker) taker(this.#markActive(key));
    else this.#ready[lane].push(key);
  }

  #markActive(key: string): string {
    this.#active.set(key, this.#dirty.get(key) ?? 'normal');
    this.#dirty.delete(key);
    return key;
  }
}
