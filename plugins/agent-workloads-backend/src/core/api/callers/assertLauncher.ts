import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import { agentWorkloadCreatePermission } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Holders } from '../permissions/roles/Holders';
import type { RoleResolver } from '../permissions/roles/RoleResolver';
import type { NamespaceScope, Roles } from '../permissions/roles/Roles';

/** What checking who may launch needs. */
export interface LauncherServices {
  roles: Pick<RoleResolver, 'resolve'>;
}

/** Throws unless the caller may launch the template right now. Every kind of start checks this, whatever its permission. */
export async function assertLauncher(
  services: LauncherServices,
  credentials: BackstageCredentials,
  scope: Required<NamespaceScope>,
): Promise<void> {
  const roles = await services.roles.resolve(credentials, true);
  roles.assertAmong(listLaunchHolders(roles, scope), describeLaunch(scope));
}

/** The same check for a page, which shows the refusal beside a control. */
export function findLaunchRefusal(
  roles: Roles,
  scope: Required<NamespaceScope>,
): string | undefined {
  const holders = listLaunchHolders(roles, scope);
  return roles.findRefusal(holders, describeLaunch(scope));
}

export function describeLaunch({
  namespace,
  template,
}: Required<NamespaceScope>): string {
  return `launch ${template.name} in ${namespace}`;
}

function listLaunchHolders(roles: Roles, scope: NamespaceScope): Holders {
  return roles.listNamespaceHolders(agentWorkloadCreatePermission, scope);
}
