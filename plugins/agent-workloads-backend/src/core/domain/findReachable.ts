/** Everything that one can get to from some names. A start is only part of it if something leads back there. */
export function findReachable(
  from: Iterable<string>,
  next: (name: string) => Iterable<string>,
): Set<string> {
  const found = new Set<string>();
  const open = [...from];
  for (let name = open.pop(); name !== undefined; name = open.pop()) {
    if (found.has(name)) continue;
    found.add(name);
    open.push(...next(name));
  }
  return found;
}
