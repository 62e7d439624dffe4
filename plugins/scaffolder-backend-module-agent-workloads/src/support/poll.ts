import { setTimeout as pause } from 'node:timers/promises';
import type { LoggerService } from '@backstage/backend-plugin-api';
import { ServiceUnavailableError } from '@backstage/errors';

/** Milliseconds between two requests: starts with `first` and grows up to `most`. */
export interface Pace {
  first: number;
  most: number;
}

/** Short pauses for fast results, long ones to save requests while something takes hours. */
const DEFAULT_PACE: Pace = { first: 500, most: 10_000 };

/**
 * Repeats `request` until it returns a value; undefined after `seconds`. Keeps waiting if the API does not answer for a
 * while. The signal stops it at once.
 */
export async function poll<T>(
  request: () => Promise<T | undefined>,
  { logger, signal }: { logger: LoggerService; signal?: AbortSignal },
  { seconds, pace = DEFAULT_PACE }: { seconds: number; pace?: Pace },
): Promise<T | undefined> {
  const end = performance.now() + seconds * 1000;
  let delay = pace.first;
  for (;;) {
    const result = await request().catch(error => {
      if (!ServiceUnavailableError.is(error)) throw error;
      logger.warn(`${error.message} (still waiting)`);
      return undefined;
    });
    if (result !== undefined) return result;
    const remaining = end - performance.now();
    if (remaining <= 0) return undefined;
    await pause(Math.min(delay, remaining), undefined, { signal });
    delay = Math.min(delay * 1.5, pace.most);
  }
}
