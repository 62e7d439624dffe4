import { S3Client } from '@aws-sdk/client-s3';
import { isThrottlingError, isTransientError } from '@smithy/core/retry';
import { StepError } from '../StepError';
import { fromPodIdentity, S3IdentityError } from './s3Identity';

interface S3Keys {
  accessKeyId: string;
  secretAccessKey: string;
  /** Only temporary credentials have one. */
  sessionToken?: string;
}

interface S3Identity {
  /** Where the pod exchanges its service account's token for credentials. */
  credentialsUrl: string;
}

export type S3Access = { endpoint: string; region: string } & (
  S3Keys | S3Identity
);

const CONNECT_MS = 3_000;

/** A client for any S3: path style, no checksums that only AWS supports, timeouts for everything. */
export function createS3Client(access: S3Access, tryMs: number): S3Client {
  return new S3Client({
    endpoint: access.endpoint,
    region: access.region,
    forcePathStyle: true,
    // The caller retries: it limits the time, the SDK only the number of tries.
    maxAttempts: 1,
    requestChecksumCalculation: 'WHEN_REQUIRED',
    responseChecksumValidation: 'WHEN_REQUIRED',
    credentials:
      'credentialsUrl' in access
        ? fromPodIdentity(access.credentialsUrl, access.region)
        : {
            accessKeyId: access.accessKeyId,
            secretAccessKey: access.secretAccessKey,
            ...(access.sessionToken && { sessionToken: access.sessionToken }),
          },
    requestHandler: {
      connectionTimeout: CONNECT_MS,
      requestTimeout: tryMs,
      throwOnRequestTimeout: true,
    },
  });
}

type SdkError = Parameters<typeof isTransientError>[0];

const isSdkError = (error: unknown): error is SdkError =>
  error instanceof Error && '$metadata' in error;

/** No response, or one that allows a retry. An error in the request itself stays. */
export function isS3Outage(error: unknown): boolean {
  if (error instanceof StepError) {
    return false;
  }
  if (error instanceof S3IdentityError) {
    return isS3Outage(error.cause);
  }
  const status = s3StatusOf(error);
  return (
    (isSdkError(error) && isTemporary(error)) ||
    status === undefined ||
    // S3 does not send unreadable responses, so something else answered.
    status < 300 ||
    status === 408 ||
    status === 429 ||
    (status >= 500 && status !== 501)
  );
}

/** S3 sends some temporary errors with the status of a wrong request. The SDK corrects its clock for the next try. */
function isTemporary(error: SdkError): boolean {
  return (
    isTransientError(error) ||
    isThrottlingError(error) ||
    error.name === 'RequestTimeTooSkewed'
  );
}

export function s3StatusOf(error: unknown): number | undefined {
  return (error as { $metadata?: { httpStatusCode?: number } }).$metadata
    ?.httpStatusCode;
}
