import {
  ANNOTATIONS,
  type GateTerms,
  type ObjectMeta,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

// The authors of a workload wrote what it runs, such as the command of a batch. The self-approval rule treats them like
// its requester. As with group membership, the API checks that before it seals a decision.

/** The annotation needs no seal: it can only take a permission away, and decisions also ask the database. */
export function readAuthors({
  annotations,
}: Pick<ObjectMeta, 'annotations'>): string[] {
  return annotations?.[ANNOTATIONS.authors]?.split(',') ?? [];
}

/** Adds whoever began the current attempt with a retry in Argo, or chose the values that it repeats. */
export function listAttemptAuthors(
  workload: Pick<AgentWorkload, 'metadata' | 'status'> | undefined,
  inherited?: { authors?: readonly string[] },
): string[] {
  return [
    ...new Set([
      ...readAuthors(workload?.metadata ?? {}),
      ...(workload?.status?.retriedBy?.users ?? []),
      ...(inherited?.authors ?? []),
    ]),
  ];
}

export function isExcludedAuthor(
  { allowSelfApproval }: Partial<Pick<GateTerms, 'allowSelfApproval'>>,
  authors: readonly string[] | undefined,
  user: string,
): boolean {
  return (
    !allowSelfApproval &&
    (authors ?? []).some(author => author.toLowerCase() === user.toLowerCase())
  );
}
