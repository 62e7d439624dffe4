import type {
  BackstageCredentials,
  PermissionsService,
} from '@backstage/backend-plugin-api';
import { NotAllowedError } from '@backstage/errors';
import type {
  PolicyDecision,
  ResourcePermission,
} from '@backstage/plugin-permission-common';
import type { Holders } from './roles/Holders';
import type { RoleResolver } from './roles/RoleResolver';
import type { Roles } from './roles/Roles';

export interface Authorizers {
  permissions: PermissionsService;
  roles: Pick<RoleResolver, 'resolve'>;
}

export interface AuthorizeOptions {
  /** Writes pass this, because the user's groups may have just changed. */
  fresh?: boolean;
}

/** What the permission policy and the ownership rule say about one permission. */
export interface Decision {
  permission: ResourcePermission;
  policy: PolicyDecision;
  roles: Roles;
}

/** The resources for which a caller has a permission. `what` is the operation in a refusal, such as `read these logs`. */
export interface Allowed<Resource> {
  includes(resource: Resource): boolean;
  /** Names the permission if the policy refuses, and otherwise whom to ask. */
  findRefusal(resource: Resource, what: string): string | undefined;
  assertAllowed(resource: Resource, what: string): void;
}

/** Asks the permission framework about several permissions in one call, and finds the caller's roles. */
export async function authorizeBatch<Name extends string, Result>(
  { permissions, roles: resolver }: Authorizers,
  {
    credentials,
    fresh,
  }: AuthorizeOptions & { credentials: BackstageCredentials },
  requested: Record<Name, ResourcePermission>,
  toAllowed: (decision: Decision) => Result,
): Promise<Record<Name, Result>> {
  const names = Object.keys(requested) as Name[];
  const [decisions, roles] = await Promise.all([
    permissions.authorizeConditional(
      names.map(name => ({ permission: requested[name] })),
      { credentials },
    ),
    resolver.resolve(credentials, fresh),
  ]);
  const entries = names.map((name, index) => {
    const [permission, policy] = [requested[name], decisions[index]];
    if (!policy) throw new NotAllowedError(`No decision on ${permission.name}`);
    return [name, toAllowed({ permission, policy, roles })];
  });
  return Object.fromEntries(entries);
}

/** The one place that joins the permission policy and the ownership rule. An operation needs both. */
export function combineChecks<Resource>(
  { permission, roles }: Decision,
  policyAllows: (resource: Resource) => boolean,
  listHolders: (resource: Resource) => Holders,
): Allowed<Resource> {
  const findPolicyRefusal = (resource: Resource, what: string) =>
    policyAllows(resource)
      ? undefined
      : `You need the permission ${permission.name} to ${what}`;
  return {
    includes: resource =>
      policyAllows(resource) && roles.isAmong(listHolders(resource)),
    findRefusal: (resource, what) =>
      findPolicyRefusal(resource, what) ??
      roles.findRefusal(listHolders(resource), what),
    assertAllowed(resource, what) {
      const refusal = findPolicyRefusal(resource, what);
      if (refusal) throw new NotAllowedError(refusal);
      roles.assertAmong(listHolders(resource), what);
    },
  };
}
