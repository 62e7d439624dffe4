import { z } from 'zod';
import {
  flag,
  httpUrl,
  isHttpUrl,
  namespaceGlobs,
  numberInRange,
  strict,
  text,
} from './configValues';

export interface S3Config {
  /** Absent for AWS itself. */
  endpoint?: string;
  /** The URL at which pods reach the same store. The backend only compares it. */
  podEndpoint?: string;
  region: string;
  /** Absent: the AWS SDK finds them, e.g. from the pod's identity. */
  credentials?: { accessKeyId: string; secretAccessKey: string };
  forcePathStyle: boolean;
}

interface Keys {
  accessKeyId?: string;
  secretAccessKey?: string;
}

const S3_FIELDS = {
  endpoint: httpUrl.optional(),
  podEndpoint: httpUrl.optional(),
  region: text.default('us-east-1'),
  accessKeyId: text.optional(),
  secretAccessKey: text.optional(),
  forcePathStyle: flag,
};

const INCOMPLETE_KEYS =
  'must have both accessKeyId and secretAccessKey, or none of them';

function hasBothKeysOrNone({ accessKeyId, secretAccessKey }: Keys): boolean {
  return !accessKeyId === !secretAccessKey;
}

function toS3Config(section: S3Config & Keys): S3Config {
  const { accessKeyId, secretAccessKey, ...s3 } = section;
  return accessKeyId && secretAccessKey
    ? { ...s3, credentials: { accessKeyId, secretAccessKey } }
    : s3;
}

const listedStoreSchema = strict({
  ...S3_FIELDS,
  // Required, so that an unset environment variable doesn't turn the store into AWS.
  endpoint: httpUrl,
  // An environment names its own bucket, so its editors can have the backend read any that these credentials reach.
  namespaces: namespaceGlobs
    .min(1, 'must list the namespaces that may use this store, e.g. team-a')
    .prefault([]),
  /** Absent means all. */
  clusters: z.array(text).optional(),
})
  .refine(hasBothKeysOrNone, INCOMPLETE_KEYS)
  .transform(({ namespaces, clusters, ...s3 }) => ({
    namespaces,
    clusters,
    s3: toS3Config(s3),
  }));

/** The S3 stores from which the backend reads the files of runs. */
export const artifactsSchema = z.object({
  timeoutMs: numberInRange(100, 120_000).default(10_000),
  useProxy: flag,
  /** URL with `{service}` and `{namespace}`. */
  environmentEndpoint: text
    .refine(
      url => isHttpUrl(url.replace(/\{(service|namespace)\}/g, 'x')),
      'must be an http(s) URL, e.g. http://{service}.{namespace}.svc:9000',
    )
    .optional(),
  s3: z
    .object(S3_FIELDS)
    .refine(hasBothKeysOrNone, INCOMPLETE_KEYS)
    .transform(toS3Config)
    .optional(),
  stores: z.array(listedStoreSchema).default([]),
});
