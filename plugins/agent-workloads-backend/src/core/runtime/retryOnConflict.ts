import { hasErrorName } from './hasErrorName';

/**
 * Reads and checks with `prepare`, and then makes the write that it returns. If the write conflicts, starts over. A
 * conflict in `prepare` is an answer for the caller, and is not retried.
 */
export async function retryOnConflict<T>(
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
