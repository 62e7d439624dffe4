import { InputError } from '@backstage/errors';
import type { ErrorRequestHandler } from 'express';
import { truncate } from '../../domain/text';
import { hasErrorName } from '../../runtime/hasErrorName';

/** The same limit as for a proposal. Thousands of levels overflow the stack. */
const MAX_LEVELS = 64;
/** Longer than the key of any Kubernetes annotation. */
const MAX_NAME_LENGTH = 512;
const MAX_QUOTED_LENGTH = 160;

/** Checks the nesting of a JSON body, and the names of its fields. Call this before anything else walks it. */
export function assertBodyLimits(body: unknown): void {
  const check = (value: unknown, level: number, top?: string) => {
    if (typeof value !== 'object' || value === null) return;
    if (level > MAX_LEVELS)
      throw new InputError(
        `${top} has more than ${MAX_LEVELS} nested levels. Send flatter data, or a file`,
      );
    for (const [name, inner] of Object.entries(value)) {
      if (name.length > MAX_NAME_LENGTH)
        throw new InputError(
          `The name ${truncate(name, 40)} has more than ${MAX_NAME_LENGTH} characters. Use a shorter one`,
        );
      check(inner, level + 1, top ?? name);
    }
  };
  check(body, 1);
}

/** Cuts the long names and values that a refusal quotes, so that its advice stays readable. */
export const shortenQuotations: ErrorRequestHandler = (
  error,
  _req,
  _res,
  next,
) => {
  if (hasErrorName(error, 'InputError'))
    error.message = error.message.replace(/\S+/g, word =>
      word.length > MAX_QUOTED_LENGTH
        ? truncate(word, MAX_QUOTED_LENGTH)
        : word,
    );
  next(error);
};
