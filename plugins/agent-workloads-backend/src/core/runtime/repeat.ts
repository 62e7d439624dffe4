import type { Clock } from './Clock';

/**
 * Calls `work` repeatedly, with a pause before each call. `work` must not reject. Returns a function that stops the
 * loop.
 */
export function repeat(
  clock: Clock,
  pauseMs: number,
  work: () => Promise<unknown>,
): () => void {
  let isStopped = false;
  let cancel = clock.schedule(next, pauseMs);
  async function next() {
    await work();
    if (!isStopped) cancel = clock.schedule(next, pauseMs);
  }
  return () => {
    isStopped = true;
    cancel();
  };
}
