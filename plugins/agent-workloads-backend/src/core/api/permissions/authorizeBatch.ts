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
  asked: Record<Name, ResourcePermission>,
  allowedBy: (decision: PolicyDecision) => Allowed,
): Promise<Record<Name, Allowed>> {
  const names = Object.keys(asked) as Name[];
  const decisions = await permissions.authorizeConditional(
    names.map(name => ({ permission: asked[name] })),
    { credentials },
  );
  const answers = names.map((name, index) => {
    const decision = decisions[index];
    if (!decision)
      throw new NotAllowedError(`No decision on ${asked[name].name}`);
    return [name, allowedBy(decision)];
  });
  return Object.fromEntries(answers);
}
