import { hasErrorName } from './hasErrorName';
import { retryWhenThrottled } from './retryWhenThrottled';

/**
 * Reads and checks with `prepare`, and then makes the write that it returns. If the write conflicts or gets a 429,
 * starts over. A conflict in `prepare` is an answer for the caller, and is not retried.
 */
export function retryOnConflict<T>(
  maxTries: number,
  prepare: () => Promise<() => Promise<T>>,
): Promise<T> {
  return retryWhenThrottled(() => writeUntilCurrent(maxTries, prepare));
}

async function writeUntilCurrent<T>(
  maxTries: number,
  prepare: () => Promise<() => Promise<T>>,
): Promise<T> {
  for (let tries = 1; ; tries += 1) {
    const write = await prepare();
    try {
      return await write();
    } catch (error) {
      if (!hasErrorName(error, 'ConflictError') || tries === maxTries)
        throw error;
    }
  }
}
