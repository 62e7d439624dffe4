/** All items that are reachable from `from`, including those in `from`. */
export function findReachable<T>(
  from: Iterable<T>,
  next: (item: T) => Iterable<T>,
): Set<T> {
  const found = new Set<T>();
  const pending = [...from];
  for (let item = pending.pop(); item !== undefined; item = pending.pop()) {
    if (found.has(item)) continue;
    found.add(item);
    pending.push(...next(item));
  }
  return found;
}
