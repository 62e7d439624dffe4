import { z } from 'zod/v3';

/**
 * A parameter that lists names or entity refs. Rules use Zod 3, because older hosts publish a Zod 4 schema as an empty
 * one, from which the RBAC plugin can't build its form.
 */
export const refListSchema = z.array(z.string());

/** Entity refs ignore case. */
export const toLowerCaseRefs = (values: readonly string[]) =>
  values.map(value => value.toLocaleLowerCase('en-US'));

/** Whether the list contains the ref. Undefined is never in it. */
export const includesRef = (
  values: readonly string[],
  value: string | undefined,
) =>
  value !== undefined &&
  toLowerCaseRefs(values).includes(value.toLocaleLowerCase('en-US'));
