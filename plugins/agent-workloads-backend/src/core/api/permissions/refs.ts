import { z } from 'zod';

/** A parameter that lists names or entity refs. */
export const refs = z.array(z.string());

/** Entity refs ignore case. */
export const lower = (values: readonly string[]) =>
  values.map(value => value.toLocaleLowerCase('en-US'));

/** Whether the list contains the ref. Undefined is never in it. */
export const has = (values: readonly string[], value: string | undefined) =>
  value !== undefined &&
  lower(values).includes(value.toLocaleLowerCase('en-US'));
