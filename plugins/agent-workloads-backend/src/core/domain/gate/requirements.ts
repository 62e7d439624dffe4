import type {
  GateDecision,
  GateTerms,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

type Terms = Pick<GateTerms, 'approvers' | 'mustInclude' | 'rules'>;
type Membership = Pick<GateDecision, 'groups' | 'rules' | 'doubt'>;

export interface MissingApprovals {
  count: number;
  from: string[];
}

/**
 * Whose approvals count toward `requiredApprovals`. A rule that applies only in doubt adds nobody. Otherwise, a
 * missing value would let the approvers of a test stage pass a production gate.
 */
export function listQuorumApprovers({
  approvers = [],
  rules = [],
}: Terms): string[] {
  const added = rules.flatMap(rule => (rule.uncertain ? [] : rule.approvers));
  return [...new Set([...approvers, ...added])];
}

/** What a person's approval counts for. It is sealed with the decision, because the controller doesn't ask the catalog. */
export function describeMembership(
  terms: Terms,
  isMember: (ref: string) => boolean,
): Membership {
  const groups = new Set(terms.mustInclude?.filter(isMember));
  const inQuorum = terms.rules && listQuorumApprovers(terms).find(isMember);
  if (inQuorum) groups.add(inQuorum);
  const rules = (terms.rules ?? [])
    .filter(({ approvers }) => approvers.some(isMember))
    .map(({ name }) => name);
  return {
    ...(groups.size > 0 && { groups: [...groups] }),
    ...(rules.length > 0 && { rules }),
  };
}

/** The lists of users and groups that `describeMembership` looks for a person in. */
export function listRequiredMemberships(terms: Terms): string[][] {
  const { mustInclude = [], rules } = terms;
  return [
    ...mustInclude.map(ref => [ref]),
    ...(rules ? [listQuorumApprovers(terms)] : []),
    ...(rules ?? []).map(({ approvers }) => approvers),
  ];
}

/** How many approvals a gate needs. Its terms are sealed when it opens, and an author can become unknown afterwards. */
export function getQuorum(
  { requiredApprovals }: GateTerms,
  approvals: readonly Membership[],
): number {
  const isInDoubt = approvals.some(({ doubt }) => doubt);
  return Math.max(requiredApprovals, isInDoubt ? 2 : 1);
}

/** What the quorum and each rule still need. One approval counts for all of them that name its author. */
export function listMissingApprovals(
  terms: GateTerms,
  approvals: readonly Membership[],
): MissingApprovals[] {
  const from = listQuorumApprovers(terms);
  const inQuorum = approvals.filter(
    ({ groups }) => !terms.rules || groups?.some(ref => from.includes(ref)),
  );
  const missing = [
    { count: getQuorum(terms, approvals) - inQuorum.length, from },
    ...(terms.rules ?? []).map(({ name, approvers, requiredApprovals }) => ({
      count:
        requiredApprovals -
        approvals.filter(({ rules }) => rules?.includes(name)).length,
      from: approvers,
    })),
  ].filter(({ count }) => count > 0);
  // Leaves out what a later item implies, such as a quorum that a rule's approvals will reach anyway.
  return missing.filter(
    (item, index) =>
      !missing
        .slice(index + 1)
        .some(
          later =>
            later.count >= item.count &&
            later.from.every(ref => item.from.includes(ref)),
        ),
  );
}
