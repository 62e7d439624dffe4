import type { Clock } from './Clock';

/** Stops waiting after `ms` for work that can't be aborted. */
export function raceWithTimeout<T>(
  work: Promise<T>,
  ms: number,
  clock: Clock,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const fail = () => reject(new Error(`no answer within ${ms} ms`));
    work.then(resolve, reject).finally(clock.schedule(fail, ms));
  });
}
