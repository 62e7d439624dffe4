import type { ZodError } from 'zod';

const MISSING = /^Invalid input: .*, received undefined$/;

/** Path of a field as people write it, e.g. `actions[1].title`. */
export const fieldOf = (path: readonly PropertyKey[]): string =>
  path
    .map(key => (typeof key === 'number' ? `[${key}]` : `.${String(key)}`))
    .join('')
    .replace(/^\./, '');

/** Formats a Zod error as a message about its first invalid field, such as `actions[1].title is missing`. @public */
export function problemOf({ issues }: ZodError): string {
  const [first, ...others] = issues;
  const more = others.length > 0 ? `, and ${others.length} more problems` : '';
  const field = fieldOf(first?.path ?? []) || 'the file';
  const problem = first?.message ?? '';
  return MISSING.test(problem)
    ? `${field} is missing${more}`
    : `${field}: ${problem}${more}`;
}
