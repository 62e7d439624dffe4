/**
 * Like `Object.fromEntries`, for thousands of keys. V8 gives an ordinary object a new shape for each key, which takes
 * quadratic time. The result also has no prototype, so no key finds a built-in property such as `constructor`.
 */
export function toDictionary<T>(
  entries: Iterable<readonly [string, T]>,
): Record<string, T> {
  const dictionary: Record<string, T> = Object.create(null);
  for (const [key, value] of entries) dictionary[key] = value;
  return dictionary;
}
