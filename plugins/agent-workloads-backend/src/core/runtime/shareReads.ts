/**
 * Lets concurrent callers with the same key share one read. They share the next one, because a read that is in flight
 * may have missed a write from before their call.
 */
export function shareReads<T>(
  read: (key: string) => Promise<T>,
): (key: string) => Promise<T> {
  const inFlight = new Map<string, Promise<unknown>>();
  const queued = new Map<string, Promise<T>>();
  const start = (key: string): Promise<T> => {
    queued.delete(key);
    const result = read(key);
    const end = () => inFlight.delete(key);
    inFlight.set(key, result.then(end, end));
    return result;
  };
  return key => {
    const next =
      queued.get(key) ??
      Promise.resolve(inFlight.get(key)).then(() => start(key));
    queued.set(key, next);
    return next;
  };
}
