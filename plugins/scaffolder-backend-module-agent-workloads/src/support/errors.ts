import { isError } from '@backstage/errors';

/** Errors that users can fix from the message alone. */
const EXPECTED_ERRORS = [
  'AuthenticationError',
  'ConflictError',
  'InputError',
  'NotAllowedError',
  'NotFoundError',
  'ServiceUnavailableError',
  'NotImplementedError',
  'ManifestsFailedError',
  'WorkloadFailedError',
  'TimedOutError',
  'UndecidedError',
  'ApprovalUsedError',
  'CancelledError',
];

/** A person cancelled the task. */
export class CancelledError extends Error {
  override readonly name = 'CancelledError';
}

/** Something was not ready in time. */
export class TimedOutError extends Error {
  override readonly name = 'TimedOutError';
}

/** The approval has no usable decision yet. Retry can continue the task. */
export class UndecidedError extends Error {
  override readonly name = 'UndecidedError';
}

/** An earlier run of the task has used up its approval. */
export class ApprovalUsedError extends Error {
  override readonly name = 'ApprovalUsedError';
}

/**
 * Runs an action, and removes the stack trace from expected errors, because the task log would print it. If the
 * task is cancelled, `whenCancelled` tells the user what is left behind.
 */
export async function withReadableErrors<T>(
  signal: AbortSignal | undefined,
  whenCancelled: string,
  run: () => Promise<T>,
): Promise<T> {
  try {
    return await run();
  } catch (error) {
    if (signal?.aborted)
      throw withoutStack(
        new CancelledError(`The task was cancelled. ${whenCancelled}`),
      );
    throw isError(error) && EXPECTED_ERRORS.includes(error.name)
      ? withoutStack(error)
      : error;
  }
}

function withoutStack<T extends Error>(error: T): T {
  Object.defineProperty(error, 'stack', {
    value: `${error.name}: ${error.message}`,
    configurable: true,
    writable: true,
  });
  return error;
}
