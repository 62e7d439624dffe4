import {
  ANNOTATIONS,
  type GateTerms,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

// The authors of a workload wrote what it runs, such as the command of a batch. The self-approval rule treats them like
// its requester. As with group membership, the API checks that before it seals a decision.

export type SelfApprovalTerms = Partial<
  Pick<GateTerms, 'requester' | 'allowSelfApproval'>
>;

/** Who may not approve, in lower case: the requester and the authors. This is the only place that says so. */
export function listBarredUsers(
  { requester, allowSelfApproval }: SelfApprovalTerms,
  authors: readonly string[] = [],
): string[] {
  const users = [...(requester === undefined ? [] : [requester]), ...authors];
  return allowSelfApproval
    ? []
    : [...new Set(users.map(user => user.toLowerCase()))];
}

/** Without `authors`, it refuses only the requester. */
export function mayApprove(
  terms: SelfApprovalTerms,
  user: string,
  authors?: readonly string[],
): boolean {
  return !listBarredUsers(terms, authors).includes(user.toLowerCase());
}

/**
 * The barred users whom the catalog must have for a single approval to be enough. One whom it lacks may have been
 * renamed, and so may be that approver. A pipeline that asks for more budget is a requester too, but no user.
 */
export function listUsersToConfirm(
  terms: SelfApprovalTerms & Partial<Pick<GateTerms, 'requiredApprovals'>>,
  authors: readonly string[] | undefined,
  unknownRequester: string,
): string[] {
  return unknownRequester === 'allow' || (terms.requiredApprovals ?? 1) > 1
    ? []
    : listBarredUsers(terms, authors).filter(ref => ref.startsWith('user:'));
}

/**
 * The authors that the workload names, whoever began its current attempt with a retry in Argo, and those whose values the
 * attempt has. The annotation needs no seal: it can only take a permission away, and decisions also ask the database.
 */
export function listAttemptAuthors(
  workload:
    | (Pick<AgentWorkload, 'status'> & {
        metadata: Pick<AgentWorkload['metadata'], 'annotations'>;
      })
    | undefined,
  inherited?: { authors?: readonly string[] },
): string[] {
  const named = workload?.metadata.annotations?.[ANNOTATIONS.authors];
  return [
    ...new Set([
      ...(named?.split(',') ?? []),
      ...(workload?.status?.retriedBy?.users ?? []),
      ...(inherited?.authors ?? []),
    ]),
  ];
}
