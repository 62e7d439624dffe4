import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getErrorMessage } from '../../domain/text';
import type { GroupMembership } from '../permissions/roles/GroupMembership';
import {
  checkApproverTerms,
  listRefProblems,
  type Terms,
  type Users,
} from '../callers/ApproverValidator';

const MAX_FINDINGS = 20;

/** An owner, or the approvers of a gate, with what to do if the catalog lacks them. */
export type Responsibility = Pick<SetupLine, 'what' | 'change'> & {
  advice: string;
} & ({ owner: string } | { terms: Terms });

/**
 * Fails for an owner that the catalog doesn't have, and for a gate that nobody could approve. Only warns if
 * enough approvers remain. Returns nothing if all is well.
 */
export async function checkOwnersAndApprovers(
  members: Pick<GroupMembership, 'expandToUsers'>,
  responsibilities: readonly Responsibility[],
): Promise<SetupLine[]> {
  const refs = responsibilities.flatMap(each =>
    'owner' in each
      ? toOwnerRef(each.owner)
      : [...(each.terms.approvers ?? []), ...(each.terms.mustInclude ?? [])],
  );
  const check = async (fresh: boolean) => {
    const users = await members.expandToUsers(refs, fresh);
    return responsibilities.flatMap(each => assess(each, users));
  };
  const what = 'Owners and approvers';
  try {
    const cached = await check(false);
    // Somebody may just have corrected the catalog.
    const lines = cached.some(({ healthy }) => !healthy)
      ? await check(true)
      : cached;
    const more = lines.length - MAX_FINDINGS;
    if (more <= 0) return lines;
    const worst = lines.toSorted(
      (a, b) => Number(a.healthy) - Number(b.healthy),
    );
    const reason = `${more} more will show when these are corrected`;
    return [
      ...worst.slice(0, MAX_FINDINGS),
      { what, healthy: true, warning: true, reason },
    ];
  } catch (error) {
    const reason = `Not checked: ${getErrorMessage(error)}`;
    return [{ what, healthy: false, unchecked: true, reason }];
  }
}

function assess(responsibility: Responsibility, users: Users): SetupLine[] {
  const { what, advice, change } = responsibility;
  const { problems, healthy } =
    'owner' in responsibility
      ? assessOwner(toOwnerRef(responsibility.owner), users)
      : assessGate(responsibility.terms, users);
  if (problems.length === 0) return [];
  return [
    {
      what,
      healthy,
      ...(healthy && { warning: true }),
      reason: [...problems, advice].join('. '),
      ...(change && { change }),
    },
  ];
}

/** A group without members in the catalog can still get them from the sign-in. */
function assessOwner(ref: string, users: Users) {
  const problems = listRefProblems([ref], users);
  return { problems, healthy: users.get(ref) !== undefined };
}

function assessGate(terms: Terms, users: Users) {
  const { problems, canBeApproved, hasTooFew } = checkApproverTerms(
    terms,
    users,
  );
  return { problems, healthy: canBeApproved && !hasTooFew };
}

/** As in a catalog file, a plain name is a group. */
function toOwnerRef(owner: string): string {
  try {
    return stringifyEntityRef(parseEntityRef(owner, { defaultKind: 'group' }));
  } catch {
    return owner;
  }
}
