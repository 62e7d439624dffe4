import { NotFoundError } from '@backstage/errors';
import type { ObjectRef } from './storedObjects';
import { KubeApiError, translateError } from './errors';

/** The pod exists, but the container has no log. */
export class ContainerNotStartedError extends NotFoundError {}

/** Explains why there is no log. */
export function toPodLogError(error: unknown, pod: ObjectRef): Error {
  const { statusCode, message = '' } =
    error instanceof KubeApiError ? error : {};
  if (statusCode === 400 && message.includes('waiting to start'))
    return new ContainerNotStartedError(
      `The step has not started yet: ${message}`,
      error,
    );
  return translateError(error, `reading the log of pod ${pod.name}`);
}
