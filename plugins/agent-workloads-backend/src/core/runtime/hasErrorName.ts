import { isError } from '@backstage/errors';

type ErrorName =
  | 'ConflictError'
  | 'InputError'
  | 'NotAllowedError'
  | 'NotFoundError'
  | 'NotImplementedError'
  | 'ServiceUnavailableError';

/**
 * Recognizes one of Backstage's errors, even if it was forwarded or comes from another copy of the package. It replaces
 * guards such as `NotFoundError.is`, which hosts before Backstage 1.57 lack.
 */
export function hasErrorName<Name extends ErrorName>(
  error: unknown,
  name: Name,
): error is Error & { name: Name } {
  return isError(error) && error.name === name;
}
