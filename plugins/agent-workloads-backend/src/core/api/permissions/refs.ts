import { z } from 'zod';

/** A parameter that lists names or entity refs. */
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
