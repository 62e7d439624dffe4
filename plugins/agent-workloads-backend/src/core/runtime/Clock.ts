/** Time as a dependency, so that tests can control it. */
export interface Clock {
  now(): Date;
  /** Calls back once after the delay. Returns a function that cancels it. Does not keep the process alive. */
  schedule(callback: () => void, delayMs: number): () => void;
}

/** `setTimeout` overflows with longer delays and would call back immediately. */
const MAX_DELAY_MS = 2 ** 31 - 1;

export const systemClock: Clock = {
  now: () => new Date(),
  schedule: (callback, delayMs) => {
    // Node warns of a negative delay.
    const ms = Math.min(Math.max(delayMs, 0), MAX_DELAY_MS);
    const timer = setTimeout(callback, ms);
    timer.unref();
    return () => clearTimeout(timer);
  },
};
