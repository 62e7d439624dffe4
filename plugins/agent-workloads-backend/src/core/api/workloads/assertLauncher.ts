import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import { ForwardedError, NotAllowedError } from '@backstage/errors';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import {
  findLauncherDenial,
  listLaunchers,
} from '../../domain/pipeline/connected/launchers';
import type { TemplateName } from '../../domain/pipeline/connected/listedTemplates';
import type { GroupMembership } from '../gates/GroupMembership';
import { assertMembershipKnown, type CallerResolver } from './CallerResolver';

/** What checking a template's `launchers` needs. */
export interface LauncherServices {
  callers: Pick<CallerResolver, 'resolveLauncher'>;
  members: Pick<GroupMembership, 'getOwnershipRefs'>;
}

/** Throws a NotAllowedError if the template has `launchers`, and the caller is not among them right now. */
export async function assertLauncher(
  { callers }: Pick<LauncherServices, 'callers'>,
  credentials: BackstageCredentials,
  connection: Connection | undefined,
  template: TemplateName,
): Promise<void> {
  const lists = listLaunchers(connection, template);
  if (lists.length === 0) return;
  const launcher = await callers.resolveLauncher(credentials, true);
  if ('userEntityRef' in launcher)
    for (const list of lists) assertMembershipKnown(launcher, list);
  const denial = findLauncherDenial(connection, template, launcher);
  if (denial) throw new NotAllowedError(denial);
}

/** The same check at a scheduled time. The author isn't signed in then, so only the catalog knows their groups. */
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
      `The schedule was last saved by ${author}, who may not launch it now. ${denial}. A launcher can take it over by saving it`,
    );
}
