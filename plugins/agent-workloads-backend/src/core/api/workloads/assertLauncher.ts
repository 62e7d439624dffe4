import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import { ForwardedError, NotAllowedError } from '@backstage/errors';
import { agentWorkloadCreatePermission } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import {
  findLauncherDenial,
  listLaunchers,
} from '../../domain/pipeline/connected/launchers';
import type { TemplateName } from '../../domain/pipeline/connected/listedTemplates';
import type { GroupMembership } from '../gates/GroupMembership';
import type { Holders } from '../permissions/roles/Holders';
import type { RoleResolver } from '../permissions/roles/RoleResolver';
import type { NamespaceScope, Roles } from '../permissions/roles/Roles';

/** What checking who may launch needs. */
export interface LauncherServices {
  roles: Pick<RoleResolver, 'resolve'>;
  members: Pick<GroupMembership, 'getOwnershipRefs'>;
}

/** Throws unless the caller may launch the template right now. Every kind of start checks this, whatever its permission. */
export async function assertLauncher(
  services: Pick<LauncherServices, 'roles'>,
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

/** Checks a template's own `launchers` at a scheduled time. The author isn't signed in then, so only the catalog knows their groups. */
export async function assertAuthorIsLauncher(
  { members }: Pick<LauncherServices, 'members'>,
  author: string,
  connection: Connection | undefined,
  template: TemplateName,
): Promise<void> {
  if (listLaunchers(connection, template).length === 0) return;
  const groups = await members
    .getOwnershipRefs(author, { fresh: true })
    .catch(error => {
      throw new ForwardedError(
        `The catalog is unavailable, so it is unknown whether ${author} may still launch ${template.name}`,
        error,
      );
    });
  const denial = groups
    ? findLauncherDenial(connection, template, {
        userEntityRef: author,
        ownershipEntityRefs: groups,
      })
    : 'The catalog has no such user';
  if (denial)
    throw new NotAllowedError(
      `The schedule was last saved by ${author}, who may not launch it now. ${denial}. A launcher in the schedule's team can take it over by saving it`,
    );
}
