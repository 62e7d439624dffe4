import { truncate } from '../../domain/text';

const MAX_REASON_LENGTH = 600;

/** S3 accepts the credentials, but refuses this request. Only its reason tells a bucket policy from a KMS key. */
export class AccessDeniedError extends Error {
  constructor(reason: string) {
    super(`AccessDenied (HTTP 403): ${truncate(reason, MAX_REASON_LENGTH)}`);
  }
}

/** Looks through the errors that wrap it. */
export function findAccessDenied(
  error: unknown,
): AccessDeniedError | undefined {
  if (error instanceof AccessDeniedError) return error;
  return error instanceof Error ? findAccessDenied(error.cause) : undefined;
}
