import { ServiceUnavailableError } from '@backstage/errors';
import { PLATFORM_MANAGER } from '../../../core/domain/fieldManagers';
import { formatKubeApiError, KubeApiError } from '../../../core/kube/errors';
import { hasErrorName } from '../../../core/runtime/hasErrorName';

/** A field that belongs to another field manager. */
export interface FieldConflict {
  field: string;
  manager: string;
}

/** Why something was not applied, as a message for the author. */
export interface KubeFailure {
  message: string;
  conflicts?: FieldConflict[];
  /** The cluster was unreachable, so it is unknown whether the write happened. */
  unreachable?: true;
}

/** Runs `act`. Returns rejections by the API server or the backend. Throws if the cluster is unreachable. */
export async function tryKubeCall<T>(
  act: () => Promise<T>,
): Promise<{ value: T } | { failure: KubeFailure }> {
  try {
    return { value: await act() };
  } catch (error) {
    if (error instanceof KubeApiError) return { failure: toKubeFailure(error) };
    if (hasErrorName(error, 'NotAllowedError'))
      return { failure: { message: error.message } };
    throw error;
  }
}

/** Like {@link tryKubeCall}, for callers that need the value: throws the rejection's message. */
export async function kubeCallOrThrow<T>(act: () => Promise<T>): Promise<T> {
  const result = await tryKubeCall(act);
  if ('failure' in result)
    throw new ServiceUnavailableError(result.failure.message);
  return result.value;
}

/**
 * Like {@link tryKubeCall}, for steps after a write: also returns an unreachable cluster as a failure, so that the
 * response reports both.
 */
export async function tryKubeCallAfterWrite<T>(
  act: () => Promise<T>,
): Promise<{ value: T } | { failure: KubeFailure }> {
  try {
    return await tryKubeCall(act);
  } catch (error) {
    if (!hasErrorName(error, 'ServiceUnavailableError')) throw error;
    const message = `${error.message}. It's unknown whether this object was changed. Try again when the cluster answers`;
    return { failure: { message, unreachable: true } };
  }
}

/** Explains an error of the API server. */
export function toKubeFailure(error: KubeApiError): KubeFailure {
  switch (error.statusCode) {
    case 401:
      return {
        message:
          "The cluster does not accept the provisioner's account. Its token may have expired. Renew it in agentWorkloads.clusters[].provisioner",
      };
    case 403:
      return explainForbidden(error);
    case 404:
      return { message: error.message };
    case 409:
      return explainConflict(error);
    case 500:
      return explainSchemaMismatch(error) ?? explainUnavailable(error);
    case 429:
    case 503:
    case 504:
      return explainUnavailable(error);
    default:
      return { message: formatKubeApiError(error) };
  }
}

const MAX_SCHEMA_TEXT = 2000;

function explainUnavailable({ message }: KubeApiError): KubeFailure {
  return {
    message: `The API server can't do this now (${message}). Try again`,
  };
}

/**
 * If a manifest does not match the schema, server-side apply answers 500 without a reason. Only the author can fix
 * that. After the object's name, the message has one line per problem, with its field path.
 */
function explainSchemaMismatch({
  message,
}: KubeApiError): KubeFailure | undefined {
  const [, schemaErrors] =
    /failed to create typed patch object \([^)]*\): (?:errors:)?([^]*)/.exec(
      message,
    ) ?? [];
  if (schemaErrors === undefined) return undefined;
  const fields = schemaErrors
    .split('\n')
    .map(line => line.trim())
    .filter(Boolean)
    .join('; ')
    .slice(0, MAX_SCHEMA_TEXT);
  return {
    message: `The manifest does not match the schema of its kind: ${fields}. Correct or remove these fields`,
  };
}

function explainForbidden(error: KubeApiError): KubeFailure {
  const { message } = error;
  if (message.includes('exceeded quota'))
    return {
      message: `The quota of the namespace does not allow this: ${message}. Increase the quota, or request less`,
    };
  if (/violates PodSecurity/.test(message))
    return {
      message: `The Pod Security Standard of the namespace does not allow this: ${message}`,
    };
  // Authorizers say "cannot"; admission has other messages.
  if (/ cannot [a-z]+ resource /.test(message))
    return {
      message: `The provisioner may not do this in the cluster (${message}). Add a RoleBinding that gives it the ClusterRole agent-workloads-provisioner-environment of install/. For other kinds, an administrator must grant the permission`,
    };
  return { message: `The cluster does not allow this: ${message}` };
}

function explainConflict(error: KubeApiError): KubeFailure {
  const conflicts = (error.status.details?.causes ?? [])
    .filter(({ reason }) => reason === 'FieldManagerConflict')
    .map(({ field = '', message = '' }) => ({
      field,
      manager: /conflict with "([^"]*)"/.exec(message)?.[1] ?? message,
    }));
  if (conflicts.length === 0)
    return {
      message: `Somebody changed or deleted this object at the same time (${error.message}). Try again`,
    };
  const owners = [...new Set(conflicts.map(({ manager }) => manager))];
  const names = owners.map(formatFieldManager).join(' and ');
  return {
    conflicts,
    message: `${conflicts.length} of its fields belong to ${names}, so they weren't changed. Ask the owner to change these fields, keep their values, or use another name for the object`,
  };
}

/** The display name of a field manager. */
export function formatFieldManager(manager: string): string {
  return manager === PLATFORM_MANAGER
    ? `the platform engineers (${manager})`
    : manager;
}
