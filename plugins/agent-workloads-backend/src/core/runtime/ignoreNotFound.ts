import { hasErrorName } from './hasErrorName';

/** For `catch`: what doesn't exist becomes undefined. */
export function ignoreNotFound(error: unknown): undefined {
  if (hasErrorName(error, 'NotFoundError')) return undefined;
  throw error;
}
