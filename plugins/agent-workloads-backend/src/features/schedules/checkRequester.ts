import { findLaunchRefusal } from '../../core/api/callers/assertLauncher';
import { listLaunchers } from '../../core/domain/pipeline/connected/launchers';
import type { NamespaceScope } from '../../core/api/permissions/roles/Roles';
import type { ScheduleServices } from './services';

/** Why a schedule can't launch in its requester's name. */
export interface RequesterProblem {
  reason: string;
  /** True if the catalog has the user, and no `launchers` of the template itself leave them out. */
  lacksOnlyRole: boolean;
}

/**
 * Checks whether a user may launch while they aren't signed in, so that only the catalog knows their groups. Rejects if
 * the catalog is unavailable.
 */
export async function checkRequester(
  { members, roles }: Pick<ScheduleServices, 'members' | 'roles'>,
  userEntityRef: string,
  scope: Required<NamespaceScope>,
  options: { fresh: boolean },
): Promise<RequesterProblem | undefined> {
  const groups = await members.getOwnershipRefs(userEntityRef, options);
  if (!groups)
    return { reason: 'The catalog has no such user', lacksOnlyRole: false };
  const own = roles.forUser({ userEntityRef, ownershipEntityRefs: groups });
  const reason = findLaunchRefusal(own, scope);
  if (!reason) return undefined;
  const lists = listLaunchers(own.readTeam(scope).connection, scope.template);
  return { reason, lacksOnlyRole: lists.length === 0 };
}
