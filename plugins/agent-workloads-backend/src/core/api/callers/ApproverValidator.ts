import type { LoggerService } from '@backstage/backend-plugin-api';
import type {
  GateTerms,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listUsersToConfirm, mayApprove } from '../../domain/gate/authors';
import { getCurrentApprovers } from '../../domain/gate/deadlines';
import { describeNobodyLeft } from '../../domain/gate/describeNobodyLeft';
import type { GroupMembership } from '../permissions/roles/GroupMembership';

export type Terms = Partial<
  Pick<
    GateTerms,
    | 'approvers'
    | 'mustInclude'
    | 'rules'
    | 'requester'
    | 'allowSelfApproval'
    | 'requiredApprovals'
  >
> & {
  authors?: readonly string[];
  /** The namespace's setting. With it, the check also looks for the requester and the authors in the catalog. */
  unknownRequester?: string;
};

/** What the catalog says about the approvers of a gate. */
export interface ApproverCheck {
  /** One sentence for each problem. */
  problems: string[];
  /** False when the gate could never get its approvals. */
  canBeApproved: boolean;
  /** True if too few people can approve right now. A group may still gain members. */
  hasTooFew?: true;
}

export type Users = Awaited<ReturnType<GroupMembership['expandToUsers']>>;

interface Options {
  members: Pick<GroupMembership, 'expandToUsers'>;
  logger: LoggerService;
}

/** Finds approvers of gates that the catalog does not know, and gates with too few approvers. */
export class ApproverValidator {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  /**
   * Returns one check for each item. If the catalog is unavailable, assumes that all approvers
   * exist. `fresh` bypasses the cache.
   */
  async check(
    termsList: readonly Terms[],
    fresh = false,
  ): Promise<ApproverCheck[]> {
    const refs = termsList.flatMap(terms => [
      ...(terms.approvers ?? []),
      ...(terms.mustInclude ?? []),
      ...(terms.rules ?? []).flatMap(rule => rule.approvers),
      ...listExpectedUsers(terms),
    ]);
    try {
      const users = await this.#options.members.expandToUsers(refs, fresh);
      return termsList.map(terms => checkApproverTerms(terms, users));
    } catch (error) {
      this.#options.logger.warn(
        `Failed to look up approvers in the catalog: ${error}`,
      );
      return termsList.map(() => ({ problems: [], canBeApproved: true }));
    }
  }

  /** By node ID, what to do at the gates that nobody is left to approve. Empty if the catalog is unavailable. */
  async describeNobodyLeft(
    gates: readonly WorkloadGate[],
    authors: readonly string[] | undefined,
  ): Promise<Map<string, string | undefined>> {
    const refs = gates.flatMap(gate => [
      ...getCurrentApprovers(gate),
      ...(gate.terms.mustInclude ?? []),
    ]);
    const users = await this.#options.members
      .expandToUsers(refs)
      .catch(() => undefined);
    return new Map(
      users &&
        gates.map(gate => [
          gate.nodeId,
          describeNobodyLeft(gate, users, authors),
        ]),
    );
  }
}

/** Says which of the users and groups stand for nobody. */
export function listRefProblems(
  refs: readonly string[],
  users: Users,
): string[] {
  return refs.flatMap(ref => {
    const found = users.get(ref);
    if (!found) return [`${ref} is not in the catalog`];
    return found.size === 0 ? [`${ref} has no members`] : [];
  });
}

export function checkApproverTerms(terms: Terms, users: Users): ApproverCheck {
  const { approvers = [], mustInclude = [], requester } = terms;
  const gone = listExpectedUsers(terms).filter(user => !users.get(user));
  const problems = [
    ...listRefProblems(approvers, users),
    ...gone.map(
      user =>
        `The gate needs a second approval, because the catalog doesn't have ${user}, who requested the run or chose its values`,
    ),
  ];
  const people = new Set(approvers.flatMap(ref => [...(users.get(ref) ?? [])]));
  const isEligible = (person: string) =>
    mayApprove(terms, person, terms.authors);
  const absent = mustInclude.filter(
    ref =>
      ![...(users.get(ref) ?? [])].some(
        person => people.has(person) && isEligible(person),
      ),
  );
  absent.forEach(ref =>
    problems.push(`A member of ${ref} must approve, but none is eligible`),
  );
  const eligibleCount = [...people].filter(isEligible).length;
  const needed = gone.length > 0 ? 2 : (terms.requiredApprovals ?? 1);
  if (people.size > 0 && eligibleCount === 0)
    problems.push(describeExcluded([...people], requester));
  else if (people.size > 0 && eligibleCount < needed)
    problems.push(
      `The gate needs ${needed} approvals, but only ${eligibleCount} ${
        eligibleCount === 1 ? 'person' : 'people'
      } can approve`,
    );
  // These only warn, because a run may never reach a gate that the rule matches.
  for (const rule of terms.rules ?? []) {
    const ruleTerms = {
      ...terms,
      ...rule,
      mustInclude: [],
      rules: [],
      unknownRequester: undefined,
    };
    for (const problem of checkApproverTerms(ruleTerms, users).problems)
      if (!problems.includes(problem))
        problems.push(`${problem} (approval rule ${rule.name})`);
  }
  return {
    problems,
    canBeApproved: people.size > 0 && absent.length === 0,
    ...(people.size > 0 && eligibleCount < needed && { hasTooFew: true }),
  };
}

function listExpectedUsers(terms: Terms): string[] {
  const { authors, unknownRequester = 'allow' } = terms;
  return listUsersToConfirm(terms, authors, unknownRequester);
}

function describeExcluded(people: string[], requester = ''): string {
  const names = people.join(' and ');
  if (people.length > 1)
    return `The only possible approvers are ${names}, who requested the run or chose what it runs`;
  return names === requester.toLocaleLowerCase('en-US')
    ? `The only possible approver is ${requester}, who requested the run`
    : `The only possible approver is ${names}, who chose the run's values`;
}
