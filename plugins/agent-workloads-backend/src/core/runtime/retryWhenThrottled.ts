import { setTimeout as sleep } from 'node:timers/promises';
import { isError, type ErrorLike } from '@backstage/errors';

const MAX_RETRIES = 3;
const MAX_TOTAL_WAIT_MS = 10_000;
/** The API server always sends `Retry-After`, but a proxy may not. */
const DEFAULT_WAIT_MS = 1_000;

/** The 429s that ended a series of retries. Nested calls would otherwise multiply the requests. */
const exhausted = new WeakSet<ErrorLike>();

/** Calls again after a 429, a few times. Rejects with the last error, at once if the wait would be too long. */
export async function retryWhenThrottled<T>(
  call: () => Promise<T>,
  signal?: AbortSignal,
): Promise<T> {
  let totalMs = 0;
  for (let retries = 0; ; retries += 1) {
    try {
      return await call();
    } catch (error) {
      const refusal = findRefusal(error);
      if (!refusal || exhausted.has(refusal)) throw error;
      const waitMs = getRetryAfterMs(refusal);
      totalMs += waitMs;
      if (retries === MAX_RETRIES || totalMs > MAX_TOTAL_WAIT_MS) {
        exhausted.add(refusal);
        throw error;
      }
      await sleep(waitMs, undefined, { signal });
    }
  }
}

/** How long the server asked to wait. Zero unless the error, or its cause, is a 429. */
export function getRetryAfterMs(error: unknown): number {
  const refusal = findRefusal(error);
  if (!refusal) return 0;
  const { retryAfterMs } = refusal;
  return typeof retryAfterMs === 'number' ? retryAfterMs : DEFAULT_WAIT_MS;
}

/** Checks the name, because the backend's own limits answer 429 too. */
function findRefusal(error: unknown): ErrorLike | undefined {
  if (!isError(error)) return undefined;
  return error.name === 'KubeApiError' && error.statusCode === 429
    ? error
    : findRefusal(error.cause);
}
