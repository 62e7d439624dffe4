/** Thrown when the backend returns an error or can't be reached. @public */
export class ApiError extends Error {
  constructor(
    /** The HTTP status, or 0 if no complete response was received. */
    readonly status: number,
    /** The error message, suitable for display. */
    message: string,
    /** Name of the backend's error, e.g. `NotFoundError`. */
    readonly code: string = 'ApiError',
  ) {
    super(message);
    // So that `NotFoundError.is(error)` of `@backstage/errors` works.
    this.name = code;
  }
}

/** Reads Backstage's error body. Uses the status if there is none, e.g. in an answer of a proxy. */
export async function refusal(response: Response): Promise<ApiError> {
  const { status, statusText } = response;
  const body = (await response.json().catch(() => undefined)) as
    { error?: { name?: string; message?: unknown } } | undefined;
  const { name, message } = body?.error ?? {};
  return typeof message === 'string'
    ? new ApiError(status, message, name)
    : new ApiError(
        status,
        `The backend answered ${status} ${statusText}`.trim(),
      );
}

export function noAnswer(
  url: string,
  error: Error & { statusCode?: number },
): ApiError {
  if (error instanceof ApiError) return error;
  // In a browser, Backstage first asks for a new token. Without a session, it gets none.
  if (error.statusCode === 401) return new ApiError(401, error.message);
  // In Node, the message is only "fetch failed". The cause has the reason.
  const reason = error.cause ?? error;
  return new ApiError(
    0,
    `The backend does not answer at ${url}: ${reason}. Try again, and see its log if that lasts.`,
    'ServiceUnavailableError',
  );
}
