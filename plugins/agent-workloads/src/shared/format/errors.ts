import { ApiError } from '@agent-workloads/backstage-plugin-agent-workloads-common';

const LOST_SESSION =
  'Your session has ended. Sign in again in a new tab, then try again here. This page keeps what you typed.';
const NO_CONNECTION =
  'Can’t reach Backstage. Check your connection and try again.';
const OUTCOME_UNKNOWN =
  'Backstage’s response was lost, so this may or may not have taken effect. Try again to find out.';

/** A write may or may not have taken effect. `lastError` is what the backend said when it was asked again. */
export class OutcomeUnknownError extends ApiError {
  constructor(lastError?: string) {
    const detail = lastError ? ` Its last error was: ${lastError}` : '';
    super(0, OUTCOME_UNKNOWN + detail, 'OutcomeUnknownError');
  }
}

/**
 * Converts any failure to an Error, replacing unhelpful messages such as
 * "Failed to fetch" and "Invalid token".
 */
export function asError(cause: unknown): Error {
  if (!(cause instanceof ApiError))
    return cause instanceof Error ? cause : new Error(String(cause));
  const { status, code } = cause;
  if (status === 401) return new ApiError(status, LOST_SESSION, code);
  return status === 0 && code === 'ServiceUnavailableError'
    ? new ApiError(status, NO_CONNECTION, code)
    : cause;
}

/** Whether nobody knows if the write took effect. A page must not say that it failed. */
export const isOutcomeUnknown = (error: unknown): boolean =>
  error instanceof ApiError && error.code === 'OutcomeUnknownError';

/** Whether a request of the scaffolder's client got no response, or only a proxy's. That client has only text for this. */
export const isScaffolderResponseLost = (error: unknown): boolean =>
  error instanceof TypeError ||
  /request failed(,| with) 50[234]/i.test(String(error));

/** Whether the user must sign in again. */
export const isSignedOut = (error: Error): boolean =>
  error instanceof ApiError && error.status === 401;

/** Whether the user may not do this. The message says whom to ask, and another try won't help. */
export const isRefusal = (
  error: unknown,
): error is ApiError & { status: 403 } =>
  error instanceof ApiError && error.status === 403;
