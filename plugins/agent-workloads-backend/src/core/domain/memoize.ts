const MAX_ENTRIES = 20_000;

/** Remembers the results of a pure function by the JSON of its arguments. It forgets all of them when it is full. */
export function memoize<Args extends unknown[], Result>(
  compute: (...args: Args) => Result,
): (...args: Args) => Result {
  const results = new Map<string, { value: Result }>();
  return (...args) => {
    const key = JSON.stringify(args);
    const result = results.get(key) ?? { value: compute(...args) };
    if (results.size >= MAX_ENTRIES) results.clear();
    results.set(key, result);
    return result.value;
  };
}
