import { NotFoundError } from '@backstage/errors';
import type { ObjectRef, ObjectStoreCredentials } from './storedObjects';

/** The Secret with which an environment's steps access its S3 bucket. */
export const OBJECT_STORE_SECRET = 'agent-workloads-s3';

export interface Secret {
  /** Values in base64. */
  data?: Record<string, string>;
}

/** Throws NotFoundError that names the missing key, never a value. */
export function parseObjectStoreSecret(
  secret: Secret | undefined,
  { namespace, name }: ObjectRef,
): ObjectStoreCredentials {
  const valueOf = (key: string) => {
    const value = Buffer.from(secret?.data?.[key] ?? '', 'base64').toString();
    // Keys from files end with a line break, which Argo removes too.
    if (value.trim()) return value.trim();
    const missing = secret ? `has no value for ${key}` : 'does not exist';
    throw new NotFoundError(
      `Secret ${name} in namespace ${namespace} ${missing}. The backend needs it to read artifacts`,
    );
  };
  const isTemporary = secret?.data?.sessiontoken !== undefined;
  return {
    accessKeyId: valueOf('accesskey'),
    secretAccessKey: valueOf('secretkey'),
    ...(isTemporary && { sessionToken: valueOf('sessiontoken') }),
  };
}
