import type {
  ApiServerFetch,
  ResourceRule,
} from '../../core/kube/ApiServerFetch';
import type { Permission } from '../../core/kube/manifests/permissions';

/**
 * Leaves out the permissions that the account's RBAC rules grant in a namespace, with one request instead of one for
 * each. The rest still need an access review, because another authorizer may grant them.
 */
export async function omitGranted(
  apiFetch: ApiServerFetch,
  permissions: readonly Permission[],
  namespace: string,
): Promise<readonly Permission[]> {
  // Kubernetes lists rules only for a namespace.
  if (!namespace) return permissions;
  const { status, body } = await apiFetch(
    'POST',
    '/apis/authorization.k8s.io/v1/selfsubjectrulesreviews',
    { spec: { namespace } },
  );
  // The embedded cluster has no authorization.
  if (status === 404) return [];
  const rules = body?.status?.resourceRules ?? [];
  return permissions.filter(each => !rules.some(rule => grants(rule, each)));
}

function grants(
  rule: ResourceRule,
  { verb, group, resource, subresource, name }: Permission,
): boolean {
  const has = (list: string[] | undefined, value: string) =>
    list?.some(each => each === '*' || each === value);
  const names = rule.resourceNames ?? [];
  return Boolean(
    has(rule.verbs, verb) &&
    has(rule.apiGroups, group) &&
    has(rule.resources, [resource, subresource].filter(Boolean).join('/')) &&
    (names.length === 0 || (name && names.includes(name))),
  );
}
