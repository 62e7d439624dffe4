/** All names reachable from `from`, including those in `from`. */
export function findReachable(
  from: Iterable<string>,
  next: (name: string) => Iterable<string>,
): Set<string> {
  const found = new Set<string>();
  const pending = [...from];
  for (let name = pending.pop(); name !== undefined; name = pending.pop()) {
    if (found.has(name)) continue;
    found.add(name);
    pending.push(...next(name));
  }
  return found;
}
