import type { Clock } from '../../core/runtime/Clock';

const WINDOW_MS = 60_000;

/** Returns a function that waits until another call fits into the current minute. It serves one caller at a time. */
export function createRateLimiter(
  clock: Clock,
  perMinute: number,
): (signal: AbortSignal) => Promise<void> {
  let windowEnd = 0;
  let used = 0;
  return async signal => {
    const remainingMs = Math.min(WINDOW_MS, windowEnd - clock.now().getTime());
    const isFull = used >= perMinute;
    if (isFull && remainingMs > 0) await sleep(clock, remainingMs, signal);
    if (isFull || remainingMs <= 0) {
      windowEnd = clock.now().getTime() + WINDOW_MS;
      used = 0;
    }
    used += 1;
  };
}

function sleep(clock: Clock, ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const cancel = clock.schedule(() => {
      signal.removeEventListener('abort', abort);
      resolve();
    }, ms);
    function abort(): void {
      cancel();
      reject(signal.reason);
    }
    signal.addEventListener('abort', abort, { once: true });
  });
}
