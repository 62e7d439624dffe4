import { isEmptyProposal } from '../contract/proposal';
import type { EvidenceCheck } from '../gate/evidence';
import type { ObservedGate } from '../gate/observedGates';
import { truncate } from '../text';

/** Reason of the condition `Succeeded` if no gate of the run had anything to decide. */
export const NOTHING_FOUND = 'NothingFound';

/** What the agent says if its proposal is empty. The gate's record keeps it, because no later pass reads the file. */
export function getEmptyProposalSummary(
  check: EvidenceCheck | undefined,
): { summary: string } | undefined {
  const reading = check?.kind === 'same' ? check.evidence.proposal : undefined;
  return reading && 'proposal' in reading && isEmptyProposal(reading.proposal)
    ? { summary: truncate(reading.proposal.summary?.trim() ?? '', 512) }
    : undefined;
}

/** What the agents say why they found nothing. Undefined if a gate had something to decide, or if there was none. */
export function listNothingFoundSummaries(
  gates: ReadonlyArray<Pick<ObservedGate, 'record' | 'trusted'>>,
): string[] | undefined {
  const summaries = gates.map(({ record, trusted }) =>
    trusted ? record?.nothingFound?.summary : undefined,
  );
  if (summaries.length === 0 || summaries.includes(undefined)) return undefined;
  return [...new Set(summaries)].flatMap(summary => summary || []);
}
