import type { Clock } from './Clock';

/** Does something again and again, with a pause before each time. `work` must not reject. Returns a function that ends it. */
export function repeat(
  clock: Clock,
  pauseMs: number,
  work: () => Promise<unknown>,
): () => void {
  let isEnded = false;
  let cancel = clock.schedule(next, pauseMs);
  async function next() {
    await work();
    if (!isEnded) cancel = clock.schedule(next, pauseMs);
  }
  return () => {
    isEnded = true;
    cancel();
  };
}
