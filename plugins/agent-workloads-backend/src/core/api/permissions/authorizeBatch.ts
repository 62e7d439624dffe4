import type {
  BackstageCredentials,
  PermissionsService,
} from '@backstage/backend-plugin-api';
import { NotAllowedError } from '@backstage/errors';
import type {
  PolicyDecision,
  ResourcePermission,
} from '@backstage/plugin-permission-common';

/** Asks the permission framework about several permissions in one call. */
export async function authorizeBatch<Name extends string, Allowed>(
  permissions: PermissionsService,
  credentials: BackstageCredentials,
  requested: Record<Name, ResourcePermission>,
  toAllowed: (decision: PolicyDecision) => Allowed,
): Promise<Record<Name, Allowed>> {
  const names = Object.keys(requested) as Name[];
  const decisions = await permissions.authorizeConditional(
    names.map(name => ({ permission: requested[name] })),
    { credentials },
  );
  const entries = names.map((name, index) => {
    const decision = decisions[index];
    if (!decision)
      throw new NotAllowedError(`No decision on ${requested[name].name}`);
    return [name, toAllowed(decision)];
  });
  return Object.fromEntries(entries);
}
