import { randomBytes } from 'node:crypto';
import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  KubeApiError,
  type ClusterObjects,
  type KindInfo,
  type KubeObject,
  type NewObject,
} from '../../../core';
import type { Manifest } from './manifests';
import { buildMissingSecretData, type SecretPlan } from './secretValues';

/** A separate field manager for the values, so that applying a Secret without values never removes them. */
export const SECRETS_MANAGER = 'agent-workloads-secrets';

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
    getSecretData(present),
    generateSecretValue,
  );
  return Object.keys(data).length > 0 ? { ...manifest, data } : manifest;
}

/**
 * Writes the missing values of a Secret. Keeps existing values, unless `replacesOthers` is set and they have a
 * different source.
 */
export async function fillSecret(
  objects: ClusterObjects,
  kind: KindInfo,
  manifest: Manifest,
  plan: SecretPlan,
  replacesOthers = false,
): Promise<void> {
  const { namespace, name } = manifest.metadata;
  const options = { fieldManager: SECRETS_MANAGER };
  for (let tries = 1; ; tries++) {
    const present = await objects.read(kind, { namespace, name });
    const replacesValues =
      replacesOthers &&
      present &&
      getSecretSource(present) !== getSecretSource(manifest);
    const data = replacesValues
      ? {
          ...toRemovalPatch(getSecretData(present)),
          ...buildMissingSecretData(plan, {}, generateSecretValue),
        }
      : buildMissingSecretData(
          plan,
          getSecretData(present),
          generateSecretValue,
        );
    if (present && Object.keys(data).length === 0) return;
    try {
      if (present) {
        const { resourceVersion } = present.metadata;
        const patch = { metadata: { resourceVersion }, data };
        await objects.merge(kind, { namespace, name }, patch, options);
      } else {
        await objects.create(kind, toBareSecret(manifest, data), options);
      }
      return;
    } catch (error) {
      // Somebody else wrote first: keep their values.
      const raced = error instanceof KubeApiError && error.statusCode === 409;
      if (!raced || tries === MAX_CONFLICT_ATTEMPTS) throw error;
    }
  }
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

function getSecretData(secret: KubeObject | undefined): Record<string, string> {
  return (secret?.data ?? {}) as Record<string, string>;
}

/** Null removes a key from the object. */
function toRemovalPatch(data: Record<string, string>): Record<string, null> {
  return Object.fromEntries(Object.keys(data).map(key => [key, null]));
}

function getSecretSource({ metadata }: Pick<Manifest, 'metadata'>) {
  return metadata.annotations?.[ANNOTATIONS.secretSource];
}
