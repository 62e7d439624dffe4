import { Readable } from 'node:stream';
import {
  GetObjectCommand,
  ListObjectsV2Command,
  S3Client,
  type S3ClientConfig,
  type _Object,
} from '@aws-sdk/client-s3';
import {
  ForwardedError,
  NotFoundError,
  ServiceUnavailableError,
} from '@backstage/errors';
import type {
  ArtifactLocation,
  ArtifactObject,
  ArtifactStore,
  ListedArtifact,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { S3Config } from '../../config/artifactsConfig';
import { describeCertificateError } from '../../domain/describeCertificateError';
import { isCloudStorage } from '../../domain/run/cloudStorage';
import { getErrorMessage } from '../../domain/text';
import { AccessDeniedError } from './AccessDeniedError';
import { findAwsDomain, resolveRegionalEndpoint } from './awsEndpoint';
import { borrowGlobalAgents } from './borrowGlobalAgents';

const CONNECT_TIMEOUT_MS = 3_000;
/** Shorter than the 20 seconds after which a page gives up, so that it can name the bucket. */
const RESPONSE_TIMEOUT_MS = 10_000;
/** Without data for this time, the store counts as unavailable. */
const IDLE_TIMEOUT_MS = 20_000;

/** Objects per response. This is the maximum of S3. */
const PAGE_SIZE = 1000;

type S3Options = Omit<S3Config, 'credentials'> &
  Pick<S3ClientConfig, 'credentials'> & {
    /** Where the credentials are set, for error messages. */
    source?: string;
    /** True if requests take Backstage's proxy. The SDK's requests to STS then take it too. */
    useProxy?: boolean;
  };

/** Reads artifacts from an S3 store. */
export class S3ArtifactStore implements ArtifactStore {
  readonly #client: S3Client;
  readonly #displayName: string;
  readonly #options: S3Options;
  /** Clients for the other regions of AWS. */
  readonly #regionalStores = new Map<string, S3ArtifactStore>();

  constructor(options: S3Options) {
    this.#options = options;
    this.#displayName = options.endpoint ?? `AWS S3 in ${options.region}`;
    this.#client = new S3Client({
      ...options,
      maxAttempts: 2,
      // The SDK keeps a configured host, but each region of AWS has its own. `#send` changes both.
      followRegionRedirects: !findAwsDomain(options.endpoint ?? ''),
      // Stores other than AWS do not support newer checksums. The caller checks digests.
      requestChecksumCalculation: 'WHEN_REQUIRED',
      responseChecksumValidation: 'WHEN_REQUIRED',
      requestHandler: {
        connectionTimeout: CONNECT_TIMEOUT_MS,
        socketTimeout: IDLE_TIMEOUT_MS,
        ...(options.useProxy && borrowGlobalAgents()),
      },
    });
    if ([options.endpoint, options.podEndpoint].some(isCloudStorage))
      omitOperationId(this.#client);
  }

  async read(
    { bucket, key }: ArtifactLocation,
    { signal, range }: { signal: AbortSignal; range?: string },
  ): Promise<ArtifactObject> {
    const command = new GetObjectCommand({
      Bucket: bucket,
      Key: key,
      Range: range,
    });
    try {
      const response = await this.#send(signal, (client, options) =>
        client.send(command, options),
      );
      const contentLength = response.ContentLength ?? 0;
      const total = /\/([0-9]+)$/.exec(response.ContentRange ?? '')?.[1];
      return {
        body:
          response.Body instanceof Readable ? response.Body : Readable.from([]),
        contentLength,
        totalLength: total === undefined ? contentLength : Number(total),
        ...(response.ContentRange && { contentRange: response.ContentRange }),
      };
    } catch (error) {
      signal.throwIfAborted();
      throw this.#translate(error, { bucket, key });
    }
  }

  async list(
    { bucket, key }: ArtifactLocation,
    { signal, limit }: { signal: AbortSignal; limit: number },
  ): Promise<ListedArtifact[]> {
    const listObjects = async (prefix: string, maxKeys: number) => {
      const found: ListedArtifact[] = [];
      let token: string | undefined;
      do {
        const command = new ListObjectsV2Command({
          Bucket: bucket,
          Prefix: prefix,
          MaxKeys: Math.min(maxKeys - found.length, PAGE_SIZE),
          ContinuationToken: token,
        });
        const page = await this.#send(signal, (client, options) =>
          client.send(command, options),
        );
        found.push(...(page.Contents ?? []).flatMap(toListedArtifacts));
        // Some stores send an empty token with the last page.
        token = page.NextContinuationToken;
      } while (token && found.length < maxKeys);
      return found;
    };
    try {
      const below = await listObjects(`${key}/`, limit);
      if (below.length > 0) return below;
      // Keys are sorted, so the exact one comes first.
      return (await listObjects(key, 1)).filter(object => object.key === key);
    } catch (error) {
      signal.throwIfAborted();
      throw this.#translate(error, { bucket, key });
    }
  }

  /** Returns a store with the same credentials for another region. */
  inRegion(region = ''): S3ArtifactStore {
    const { endpoint, region: ownRegion } = this.#options;
    const regional = resolveRegionalEndpoint(endpoint, region);
    if (!regional || (regional.endpoint === endpoint && region === ownRegion))
      return this;
    const cached = this.#regionalStores.get(region);
    const store =
      cached ?? new S3ArtifactStore({ ...this.#options, ...regional });
    this.#regionalStores.set(region, store);
    return store;
  }

  close(): void {
    this.#regionalStores.forEach(store => store.close());
    this.#client.destroy();
  }

  async #send<T>(
    signal: AbortSignal,
    send: (
      client: S3Client,
      options: { abortSignal: AbortSignal },
    ) => Promise<T>,
  ): Promise<T> {
    // It ends with the response's headers, because a download can take any time.
    const deadline = new AbortController();
    const timer = setTimeout(() => deadline.abort(), RESPONSE_TIMEOUT_MS);
    const options = { abortSignal: AbortSignal.any([signal, deadline.signal]) };
    try {
      return await send(this.#client, options);
    } catch (error) {
      const regional = this.inRegion(findRedirectRegion(error));
      if (regional === this) throw error;
      return await send(regional.#client, options);
    } finally {
      clearTimeout(timer);
    }
  }

  #translate(error: unknown, { bucket, key }: ArtifactLocation): Error {
    // This error already explains why there are no credentials.
    if (error instanceof ServiceUnavailableError) return error;
    const proxyFailure = this.#options.useProxy && findProxyFailure(error);
    // Without the cause, whose message can have the proxy's URL with its password.
    if (proxyFailure)
      return new ServiceUnavailableError(
        `The S3 service ${
          this.#displayName
        } can't be reached (${proxyFailure}). Check that Backstage's proxy allows it, or add its host to NO_PROXY`,
      );
    const { name, $metadata } = error as {
      name?: string;
      $metadata?: { httpStatusCode?: number };
    };
    const status = $metadata?.httpStatusCode;
    // Versity S3 Gateway answers with 404 if it does not know the account.
    const isRefusal = name === 'NoSuchBucket' || name === 'InvalidAccessKeyId';
    if (name === 'NoSuchKey' || (status === 404 && !isRefusal)) {
      return new NotFoundError(`There is no object ${key} in ${bucket}`);
    }
    if (status !== undefined && status < 500 && status !== 429) {
      const { source = 'agentWorkloads.artifacts.s3' } = this.#options;
      // The backend's credentials or config are wrong, not the caller's request.
      return new ForwardedError(
        `The S3 service ${
          this.#displayName
        } refused to read ${key} from ${bucket}. ${
          name === 'NoSuchBucket'
            ? 'There is no such bucket. For a connected namespace, check artifacts.bucket in app-config. Elsewhere, the Job agent-workloads-prepare creates it'
            : `Check ${source}, and that its account may read and list objects`
        }`,
        name === 'AccessDenied'
          ? new AccessDeniedError(getErrorMessage(error))
          : new Error(`${name} (HTTP ${status})`),
      );
    }
    return new ServiceUnavailableError(
      `The S3 service ${this.#displayName} ${
        describeCertificateError(error) ??
        `does not answer for the bucket ${bucket}. Try again`
      }`,
      error,
    );
  }
}

/** The SDK adds `x-id` to some URLs, and Cloud Storage can refuse query parameters that it doesn't know. */
function omitOperationId(client: S3Client): void {
  client.middlewareStack.add(
    next => args => {
      const { query } = args.request as { query?: Record<string, unknown> };
      delete query?.['x-id'];
      return next(args);
    },
    { step: 'build' },
  );
}

/** A refused tunnel, or an answer without an error code of S3. A proxy's 404 doesn't mean that a file is missing. */
function findProxyFailure(error: unknown): string | undefined {
  const { code, statusCode, Code, $metadata } = error as {
    code?: string;
    statusCode?: number;
    Code?: string;
    $metadata?: { httpStatusCode?: number };
  };
  if (code === 'ERR_PROXY_TUNNEL')
    return statusCode ? `HTTP ${statusCode}` : 'the proxy opened no tunnel';
  const status = $metadata?.httpStatusCode;
  return status && !Code ? `HTTP ${status}` : undefined;
}

/** The bucket's region, if AWS refused a request because it went to another one. */
function findRedirectRegion(error: unknown): string | undefined {
  const { $response: { statusCode = 0, headers } = {}, Region } = error as {
    $response?: { statusCode?: number; headers?: Record<string, string> };
    Region?: unknown;
  };
  if (![301, 307, 400].includes(statusCode)) return undefined;
  // `AuthorizationHeaderMalformed` can name it only in its body.
  const named = typeof Region === 'string' ? Region : undefined;
  return headers?.['x-amz-bucket-region'] ?? named;
}

/** Some tools create an empty object for a folder. That is not a file. */
function toListedArtifacts({
  Key: key,
  Size: bytes = 0,
  ETag: tag = '',
  LastModified: time,
}: _Object): ListedArtifact[] {
  if (key === undefined || key.endsWith('/')) return [];
  // A step can craft content with the same ETag, but can't choose the modification time.
  return [{ key, bytes, version: `${tag} ${time?.toISOString()}` }];
}
