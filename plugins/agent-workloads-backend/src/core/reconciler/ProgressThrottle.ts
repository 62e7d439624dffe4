import type { Clock } from '../runtime/Clock';

/** As often as a list refetches. A run's page reads its steps from the Workflow. */
const INTERVAL_MS = 2_000;

/** Spaces out the status writes that only count steps. Each one would wake the notifier, this controller and every list. */
export class ProgressThrottle {
  readonly #clock: Clock;
  /** By queue key, in the order of their ends. */
  readonly #ends = new Map<string, Date>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  recordWrite(key: string): void {
    const now = this.#clock.now();
    for (const [other, end] of this.#ends) {
      if (end > now) break;
      this.#ends.delete(other);
    }
    this.#ends.delete(key);
    this.#ends.set(key, new Date(now.getTime() + INTERVAL_MS));
  }

  /** Undefined if the workload's progress may be written now. */
  getWaitEnd(key: string): Date | undefined {
    const end = this.#ends.get(key);
    return end && end > this.#clock.now() ? end : undefined;
  }
}
