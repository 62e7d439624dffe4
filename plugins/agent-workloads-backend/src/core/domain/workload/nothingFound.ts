import type { ModelUsage } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isEmptyProposal } from '../contract/proposal';
import { getVerifiedProposal, type EvidenceCheck } from '../gate/evidence';
import { truncate } from '../text';
import type { ObservedGate } from '../gate/gateStates';

/** Reason of the condition `Succeeded` if no gate of the run had anything to decide. */
export const NOTHING_FOUND = 'NothingFound';

/**
 * The agent's summary of an empty proposal. The gate record stores it, because later reconciles don't read the file.
 * Undefined if the agent stopped early, because it may have missed something.
 */
export function getEmptyProposalSummary(
  check: EvidenceCheck | undefined,
  usage: ModelUsage | undefined,
): { summary: string } | undefined {
  const proposal = getVerifiedProposal(check);
  if (!proposal || proposal.incomplete || usage?.limitReached) return undefined;
  return isEmptyProposal(proposal)
    ? { summary: truncate(proposal.summary?.trim() ?? '', 512) }
    : undefined;
}

/**
 * The agents' explanations of why they found nothing. Undefined if a gate had something to decide, or there was no
 * gate.
 */
export function listNothingFoundSummaries(
  gates: readonly ObservedGate[],
): string[] | undefined {
  const summaries = gates.map(gate =>
    gate.state === 'opening' || gate.state === 'forged'
      ? undefined
      : gate.record.nothingFound?.summary,
  );
  if (summaries.length === 0 || summaries.includes(undefined)) return undefined;
  return [...new Set(summaries)].flatMap(summary => summary || []);
}
