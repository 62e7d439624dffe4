import { setTimeout as pause } from 'node:timers/promises';
import type { LoggerService } from '@backstage/backend-plugin-api';
import { hasErrorName } from './hasErrorName';

/** The delay between two requests starts at `initialMs`, and grows up to `maxMs`. */
export interface Backoff {
  initialMs: number;
  maxMs: number;
}

/** Short pauses for fast results, long ones to save requests while something takes hours. */
const DEFAULT_BACKOFF: Backoff = { initialMs: 500, maxMs: 10_000 };

/**
 * Repeats `request` until it returns a value; undefined after `seconds`. Keeps waiting if the API does not answer for a
 * while. The signal stops it at once.
 */
export async function poll<T>(
  request: () => Promise<T | undefined>,
  { logger, signal }: { logger: LoggerService; signal?: AbortSignal },
  {
    seconds,
    backoff = DEFAULT_BACKOFF,
  }: { seconds: number; backoff?: Backoff },
): Promise<T | undefined> {
  const end = performance.now() + seconds * 1000;
  let delay = backoff.initialMs;
  for (;;) {
    const result = await request().catch(error => {
      if (!hasErrorName(error, 'ServiceUnavailableError')) throw error;
      logger.warn(`${error.message} (still waiting)`);
      return undefined;
    });
    if (result !== undefined) return result;
    const remaining = end - performance.now();
    if (remaining <= 0) return undefined;
    await pause(Math.min(delay, remaining), undefined, { signal });
    delay = Math.min(delay * 1.5, backoff.maxMs);
  }
}
