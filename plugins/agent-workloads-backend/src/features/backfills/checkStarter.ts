import { NotAllowedError } from '@backstage/errors';
import { findRuleRefusal } from '../../core/api/control/findRepairRefusal';
import type { Workflow } from '../../core/domain/argo/types';
import type { CronRequest } from '../retry';
import type { BackfillServices } from './services';

/**
 * Applies the rules of Run now to a user who isn't signed in, so that only the catalog knows their groups. The permission
 * policy answers only for a user's token, so it is asked once, when the backfill starts. Rejects if the catalog is
 * unavailable.
 */
export async function checkStarter(
  { members }: Pick<BackfillServices, 'members'>,
  { store, connection, cron, by }: CronRequest,
  workflow: Workflow,
): Promise<CronRequest | Error> {
  const groups = await members.getOwnershipRefs(by, { fresh: true });
  if (!groups)
    return new NotAllowedError(
      `The catalog doesn't have ${by}, so no backfill can run in their name`,
    );
  const person = { userEntityRef: by, ownershipEntityRefs: groups };
  const request = { store, connection, cron, by, person };
  return findRuleRefusal(request, workflow) ?? request;
}
