import { NotFoundError } from '@backstage/errors';
import type { ObjectRef } from './storedObjects';
import { KubeApiError, translateError } from './errors';
import { createRbacError } from './createRbacError';

const REQUIRED_PERMISSION = {
  operation: 'read logs of pods',
  needs: '"get" on "pods/log"',
};

/** The pod exists, but the container has no log. */
export class ContainerNotStartedError extends NotFoundError {}

/** Explains why there is no log, and for a missing permission, which role lacks it. */
export function toPodLogError(error: unknown, pod: ObjectRef): Error {
  const { statusCode, message = '' } =
    error instanceof KubeApiError ? error : {};
  if (statusCode === 400 && message.includes('waiting to start'))
    return new ContainerNotStartedError(
      `The step has not started yet: ${message}`,
      error,
    );
  if (statusCode === 403)
    return createRbacError(REQUIRED_PERMISSION, pod.namespace, error);
  return translateError(error, `reading the log of pod ${pod.name}`);
}
