import { Readable } from 'node:stream';
import {
  type BucketLocationConstraint,
  CreateBucketCommand,
  GetObjectCommand,
  HeadBucketCommand,
  HeadObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  type S3Client,
} from '@aws-sdk/client-s3';
import type { Log, ObjectInfo, ObjectStore } from '../ports';
import { describeError, StepError } from '../StepError';
import {
  createS3Client,
  isS3Outage,
  type S3Access,
  s3StatusOf,
} from './s3Client';
import { S3IdentityError } from './s3Identity';
import { RetryError, withRetries } from './retry';

const TRY_MS = 20_000;
const FIRST_DELAY_MS = 250;
const MAX_DELAY_MS = 5_000;
/** Much more than any object of a step. */
const MAX_OBJECT_BYTES = 64 * 1024 * 1024;
/** S3 rejects a location constraint for this region. */
const UNNAMED_REGION = 'us-east-1';

export type S3Options = S3Access & {
  bucket: string;
  /** How long each operation waits for an unavailable object store. */
  patienceSeconds: number;
  log: Log;
  /** Cancels waiting and transfers. */
  signal?: AbortSignal;
  /** Limit for one try, from connecting to the last byte. For tests. */
  tryMs?: number;
};

/** Any S3-compatible object store. Retries during outages. */
export class S3ObjectStore implements ObjectStore {
  private readonly client: S3Client;
  private readonly options: S3Options;
  private readonly tryMs: number;

  constructor(options: S3Options) {
    this.options = options;
    this.tryMs = options.tryMs ?? TRY_MS;
    this.client = createS3Client(options, this.tryMs);
  }

  head(key: string): Promise<ObjectInfo | undefined> {
    return this.onObject('looked up', key, async abortSignal => {
      try {
        const found = await this.client.send(
          new HeadObjectCommand({ Bucket: this.options.bucket, Key: key }),
          { abortSignal },
        );
        return {
          bytes: found.ContentLength ?? 0,
          metadata: found.Metadata ?? {},
        };
      } catch (error) {
        if (isNotFound(error)) {
          return undefined;
        }
        throw error;
      }
    });
  }

  get(key: string): Promise<Buffer> {
    return this.onObject('read', key, async abortSignal => {
      const found = await this.client.send(
        new GetObjectCommand({ Bucket: this.options.bucket, Key: key }),
        { abortSignal },
      );
      return readBody(found.Body, abortSignal);
    });
  }

  list(prefix: string, limit: number): Promise<string[]> {
    return this.onObject('listed', prefix, async abortSignal => {
      const { Contents = [] } = await this.client.send(
        new ListObjectsV2Command({
          Bucket: this.options.bucket,
          Prefix: prefix,
          MaxKeys: limit,
        }),
        { abortSignal },
      );
      return Contents.flatMap(({ Key }) => Key ?? []).sort();
    });
  }

  put(
    key: string,
    body: Buffer,
    options: { contentType: string; metadata?: Record<string, string> },
  ): Promise<void> {
    return this.onObject('written', key, async abortSignal => {
      await this.client.send(
        new PutObjectCommand({
          Bucket: this.options.bucket,
          Key: key,
          Body: body,
          ContentType: options.contentType,
          Metadata: options.metadata,
        }),
        { abortSignal },
      );
    });
  }

  /** Creates the bucket if it does not exist. */
  makeBucket(): Promise<'made' | 'there'> {
    const { bucket, endpoint } = this.options;
    return this.attempt(
      abortSignal => this.makeBucketOnce(abortSignal),
      (outcome, cause) =>
        `The bucket ${bucket} could not be made at ${endpoint}${outcome}. ${adviceOnBucket(
          cause,
          this.options,
        )}`,
    );
  }

  private async makeBucketOnce(
    abortSignal: AbortSignal,
  ): Promise<'made' | 'there'> {
    const { bucket, region } = this.options;
    try {
      const command = new HeadBucketCommand({ Bucket: bucket });
      await this.client.send(command, { abortSignal });
      return 'there';
    } catch (error) {
      if (s3StatusOf(error) !== 404) throw error;
    }
    const place = region as BucketLocationConstraint;
    const command = new CreateBucketCommand({
      Bucket: bucket,
      ...(region !== UNNAMED_REGION && {
        CreateBucketConfiguration: { LocationConstraint: place },
      }),
    });
    try {
      await this.client.send(command, { abortSignal });
      return 'made';
    } catch (error) {
      // Another pod of this Job created it first.
      if ((error as Error).name === 'BucketAlreadyOwnedByYou') return 'there';
      throw error;
    }
  }

  private onObject<T>(
    verb: string,
    key: string,
    work: (abortSignal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    const { bucket, endpoint } = this.options;
    return this.attempt(
      work,
      (outcome, cause) =>
        `The object ${key} could not be ${verb} in bucket ${bucket} at ${endpoint}${outcome}. ${adviceOn(
          cause,
          this.options,
        )} Then run again: what is stored is kept.`,
      { key },
    );
  }

  /** Waits for a store that is away. `explain` gets how long it waited, and for what. */
  private async attempt<T>(
    work: (abortSignal: AbortSignal) => Promise<T>,
    explain: (outcome: string, cause: unknown) => string,
    about: { key?: string } = {},
  ): Promise<T> {
    const { signal, patienceSeconds, log } = this.options;
    try {
      return await withRetries(
        async () => {
          const late = AbortSignal.timeout(this.tryMs);
          try {
            return await work(signal ? AbortSignal.any([signal, late]) : late);
          } catch (error) {
            // The client reports every abort with the same error.
            throw late.aborted
              ? new Error(`no answer within ${this.tryMs / 1000} s`)
              : error;
          }
        },
        {
          limits: {
            totalMs: patienceSeconds * 1000,
            firstDelayMs: FIRST_DELAY_MS,
            maxDelayMs: MAX_DELAY_MS,
          },
          isRetryable: isS3Outage,
          onRetry: (error, delayMs) => {
            log.warn('the object store is away or busy, trying again', {
              ...about,
              delay: delayMs,
              message: describeError(error),
            });
          },
          signal,
        },
      );
    } catch (error) {
      if (!(error instanceof RetryError)) throw error;
      const { cause, effort } = error;
      const outcome = `${effort}: ${reasonOf(cause)}`;
      throw new StepError(explain(outcome, cause), { cause });
    }
  }
}

function statusFor(cause: unknown): number | undefined {
  // Some stores answer with 404 if they do not know the account.
  const isUnknown = (cause as Error).name === 'InvalidAccessKeyId';
  return isUnknown ? 403 : s3StatusOf(cause);
}

function adviceOn(cause: unknown, access: S3Access): string {
  if (cause instanceof S3IdentityError) {
    return 'Check s3Identity.credentialsUrl and s3Identity.cidrs, and that the role trusts the service account agent-workloads-workflow of this namespace.';
  }
  const isOtherRegion =
    (cause as Error).name === 'AuthorizationHeaderMalformed';
  switch (isOtherRegion ? 301 : statusFor(cause)) {
    case 301:
      return `It lies in another region than ${access.region}: correct s3_region of the environment.`;
    case 401:
    case 403:
      return 'credentialsUrl' in access
        ? 'Check that the role of the service account agent-workloads-workflow may read and write in this bucket.'
        : 'Check that the Secret agent-workloads-s3 fits the store and has not expired, and that its user may read and write in this bucket.';
    case 404:
      return 'Check that the bucket exists, and that s3_endpoint of the environment leads to its store.';
    case 413:
      return 'The store, or a proxy before it, refuses a file of this size: raise its limit for uploads.';
    case 507:
      return 'The store is full: make room there.';
    default:
      return 'Check that the object store runs and that s3_endpoint of the environment leads to it.';
  }
}

function adviceOnBucket(cause: unknown, access: S3Access): string {
  switch (statusFor(cause)) {
    case 401:
    case 403:
      return 'credentialsUrl' in access
        ? 'Check that the role of the service account agent-workloads-workflow may list this bucket. If it may not create buckets, have the bucket created.'
        : "Either the Secret agent-workloads-s3 does not fit the store, or the bucket is somebody else's, or its user may not make buckets: then have it made.";
    case 409:
      return 'Somebody else has a bucket of this name: choose another one for the environment.';
    default:
      return adviceOn(cause, access);
  }
}

/** The client's words for an answer without a body, or with a web page, say nothing. */
function reasonOf(cause: unknown): string {
  const status = s3StatusOf(cause);
  const words = describeError(cause).replace(/\.$/, '');
  if (!status) return words;
  if (words === 'UnknownError') return `HTTP ${status}`;
  return words.includes('Deserialization error')
    ? `HTTP ${status}, with an answer that is not from an S3 store`
    : `HTTP ${status}, ${words}`;
}

/** Limits the size and the time. The client ignores the signal after it has received the headers. */
async function readBody(body: unknown, signal: AbortSignal): Promise<Buffer> {
  if (!(body instanceof Readable)) {
    return Buffer.alloc(0);
  }
  const stop = () => body.destroy(new Error('the answer broke off'));
  signal.addEventListener('abort', stop, { once: true });
  try {
    const chunks: Buffer[] = [];
    let size = 0;
    for await (const chunk of body as AsyncIterable<Buffer>) {
      size += chunk.length;
      if (size > MAX_OBJECT_BYTES) {
        throw new StepError(
          `it is larger than ${MAX_OBJECT_BYTES} bytes, which no step of this pipeline stores`,
        );
      }
      chunks.push(chunk);
    }
    return Buffer.concat(chunks);
  } finally {
    signal.removeEventListener('abort', stop);
  }
}

function isNotFound(error: unknown): boolean {
  const { name } = error as { name?: string };
  // A missing bucket must not look like a missing object.
  return (
    (name === 'NotFound' || name === 'NoSuchKey') && s3StatusOf(error) === 404
  );
}
