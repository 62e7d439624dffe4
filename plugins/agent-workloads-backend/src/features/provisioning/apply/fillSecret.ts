import { PHRASES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { randomBytes } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type {
  ClusterObjects,
  KubeObject,
  NewObject,
} from '../../../core/kube/ClusterObjects';
import { KubeApiError } from '../../../core/kube/errors';
import type { KindInfo } from '../../../core/kube/kinds';
import { getData, type Manifest } from './manifests';
import {
  planSecretWrite,
  type SecretTarget,
  type SecretWrite,
} from './planSecretWrite';
import {
  buildMissingSecretData,
  SECRETS_MANAGER,
  type SecretPlan,
} from './secretValues';

const ALPHABET =
  'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const SECRET_LENGTH = 32;
const MAX_CONFLICT_ATTEMPTS = 5;

/** About 190 bits. No character needs escaping. */
export function generateSecretValue(): string {
  let text = '';
  while (text.length < SECRET_LENGTH)
    // Larger bytes would favour the first letters.
    for (const byte of randomBytes(SECRET_LENGTH))
      if (byte < 248 && text.length < SECRET_LENGTH)
        text += ALPHABET[byte % ALPHABET.length];
  return text;
}

/** Adds the missing values to a Secret, for a dry run. */
export function withMissingValues(
  manifest: Manifest,
  plan: SecretPlan,
  present: KubeObject | undefined,
): Manifest {
  const data = buildMissingSecretData(
    plan,
    getData(present),
    generateSecretValue,
  );
  return Object.keys(data).length > 0 ? { ...manifest, data } : manifest;
}

/** A Secret after it was filled. */
export interface FilledSecret extends Pick<SecretWrite, 'keptBecause'> {
  /** The values that it has for the keys in app-config. */
  values: Record<string, string>;
  isChanged: boolean;
}

/** What filling a Secret would leave in it. */
export function previewSecret(
  target: SecretTarget,
  present: KubeObject | undefined,
): FilledSecret & SecretWrite {
  const write = planSecretWrite(target, present, generateSecretValue);
  const data = { ...getData(present), ...write.data };
  const values = Object.keys(target.plan.given).map(key => [
    key,
    Buffer.from(data[key] ?? '', 'base64').toString(),
  ]);
  return {
    ...write,
    values: Object.fromEntries(values),
    isChanged: Object.keys(write.data).length > 0,
  };
}

/** Writes the values of a Secret that are missing, or that the request may replace. */
export async function fillSecret(
  objects: ClusterObjects,
  kind: KindInfo,
  target: SecretTarget,
): Promise<FilledSecret> {
  const { manifest } = target;
  const { namespace, name } = manifest.metadata;
  const options = { fieldManager: SECRETS_MANAGER };
  for (let tries = 1; ; tries++) {
    const present = await objects.read(kind, { namespace, name });
    const { data, ...filled } = previewSecret(target, present);
    try {
      if (!present) {
        await objects.create(kind, toBareSecret(manifest, data), options);
      } else if (filled.isChanged) {
        const { resourceVersion } = present.metadata;
        const patch = { metadata: { resourceVersion }, data };
        await objects.merge(kind, { namespace, name }, patch, options);
      }
      return filled;
    } catch (error) {
      // Somebody else wrote first: keep their values.
      const raced = error instanceof KubeApiError && error.statusCode === 409;
      if (!raced || tries === MAX_CONFLICT_ATTEMPTS) throw error;
    }
  }
}

/** Names a Secret that an update leaves different from app-config, and says how to renew it. */
export function describeKeptSecret(
  { plan, request }: SecretTarget,
  { keptBecause, values }: FilledSecret,
): string | undefined {
  if (
    !request.renewSecrets ||
    !keptBecause ||
    isDeepStrictEqual(values, { ...plan.given })
  )
    return undefined;
  return `${PHRASES.warning}It differs from app-config, and keeps its values because ${keptBecause}. To replace them, delete the Secret and change the environment again`;
}

/** Leaves out labels and annotations: applying the manifest sets them, and they must have one owner. */
function toBareSecret(
  { apiVersion, kind, metadata, type }: Manifest,
  data: Record<string, string | null>,
): NewObject {
  const { namespace, name } = metadata;
  return {
    apiVersion,
    kind,
    metadata: { namespace, name },
    ...(type !== undefined && { type }),
    data,
  };
}
