import type { Connection } from '../../domain/pipeline/connected/Connection';
import type { ApiServerFetch } from '../ApiServerFetch';
import { PORTAL_RIGHTS } from './rights.generated';

export interface Permission {
  verb: string;
  group: string;
  resource: string;
  subresource?: string;
  name?: string;
}

/** The permissions of a role that a namespace uses. Only some connections need those for CronWorkflows. */
export function listNeededPermissions(
  role: keyof typeof PORTAL_RIGHTS,
  connection: Connection | undefined,
): Permission[] {
  return PORTAL_RIGHTS[role].filter(
    ({ resource, verb }) =>
      resource !== 'cronworkflows' ||
      (['list', 'watch'].includes(verb)
        ? connection?.showAllRuns
        : connection?.operators),
  );
}

/** Returns the permissions that the account lacks in a namespace. An empty namespace means the whole cluster. */
export async function findMissingPermissions(
  apiFetch: ApiServerFetch,
  permissions: readonly Permission[],
  namespace: string,
): Promise<Permission[]> {
  const answers = await Promise.all(
    permissions.map(each => reviewPermission(apiFetch, namespace, each)),
  );
  return permissions.filter((_, index) => answers[index] === false);
}

/** Undefined for the embedded cluster, which does not implement access reviews, and allows the backend everything. */
export async function reviewPermission(
  apiFetch: ApiServerFetch,
  namespace: string,
  permission: Permission,
): Promise<boolean | undefined> {
  const { status, body } = await apiFetch(
    'POST',
    '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
    { spec: { resourceAttributes: { namespace, ...permission } } },
  );
  if (status >= 300 && status !== 404)
    throw new Error(
      `the cluster answered an access review with status ${status}`,
    );
  return body?.status?.allowed;
}

/** E.g. `update agentworkloads.agent-workloads.io/status`. */
export function formatPermission({
  verb,
  group,
  resource,
  subresource,
  name,
}: Permission): string {
  const what = [resource, group].filter(Boolean).join('.');
  return `${verb} ${what}${subresource ? `/${subresource}` : ''}${
    name ? ` "${name}"` : ''
  }`;
}
