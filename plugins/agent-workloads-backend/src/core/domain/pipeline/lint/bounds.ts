/** Real pipelines are much smaller, and the API server refuses objects above 1.5 MiB anyway. */
export const MAX_VALUES = 20_000;
const MAX_DEPTH = 48;
const MAX_TOTAL_CHARACTERS = 1_500_000;

/** Returns why a value is too large or too deep to check. Undefined if it is not. Never reads beyond these limits. */
export function findExceededLimit(value: unknown): string | undefined {
  const stack: Array<{ value: unknown; depth: number }> = [{ value, depth: 0 }];
  let values = 0;
  let text = 0;
  for (let next = stack.pop(); next; next = stack.pop()) {
    values += 1;
    if (typeof next.value === 'string') text += next.value.length;
    if (values > MAX_VALUES) return `has more than ${MAX_VALUES} values`;
    if (text > MAX_TOTAL_CHARACTERS)
      return `has more than ${MAX_TOTAL_CHARACTERS} characters`;
    if (typeof next.value !== 'object' || next.value === null) continue;
    if (next.depth >= MAX_DEPTH) return `is nested deeper than ${MAX_DEPTH}`;
    const inner: unknown[] = Object.values(next.value);
    if (values + stack.length + inner.length > MAX_VALUES)
      return `has more than ${MAX_VALUES} values`;
    for (const child of inner)
      stack.push({ value: child, depth: next.depth + 1 });
  }
  return undefined;
}
