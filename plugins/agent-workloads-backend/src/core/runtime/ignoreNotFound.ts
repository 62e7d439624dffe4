import { NotFoundError } from '@backstage/errors';

/** For `catch`: what doesn't exist becomes undefined. */
export function ignoreNotFound(error: unknown): undefined {
  if (NotFoundError.is(error)) return undefined;
  throw error;
}
