import type { Proposal } from '../api';
import { exactNumbers } from './exactNumbers';
import { problemOf } from './problemOf';
import { proposalSchema } from './proposalSchema';
import { withoutNulls } from './withoutNulls';

/**
 * The maximum size of a proposal that the backend accepts, in bytes. {@link parseProposal} doesn't check it.
 * @public
 */
export const MAX_PROPOSAL_BYTES = 256 * 1024;

/** Far more levels than people can read. With thousands, the functions that check and show a proposal would fail. */
const MAX_LEVELS = 64;

/** The result of {@link parseProposal}: the proposal, or the reason why it is invalid. @public */
export type ProposalReading = { proposal: Proposal } | { problem: string };

/**
 * Parses and validates the JSON in which an agent proposes actions for approval (`out/proposal.json`). Returns
 * `{ proposal }`, or `{ problem }` with the reason if any part is invalid, so that nobody approves something that
 * can't be displayed. The backend signs a digest of the result, and an approval can take weeks, so later releases
 * must parse an accepted text in the same way.
 * @public
 */
export function parseProposal(text: string): ProposalReading {
  const json = parseProposalJson(text);
  if ('problem' in json) return { problem: json.problem };
  const parsed = proposalSchema.safeParse(withoutNulls(json.value));
  return parsed.success
    ? { proposal: parsed.data }
    : { problem: problemOf(parsed.error) };
}

/** Parses the JSON of a proposal, without checking its fields. @internal */
export function parseProposalJson(
  text: string,
): { value: unknown } | { problem: string; isTooDeep?: boolean } {
  if (levelsOf(text) > MAX_LEVELS)
    return {
      problem: `it has more than ${MAX_LEVELS} nested levels`,
      isTooDeep: true,
    };
  try {
    // A program that reads a file as plain UTF-8 keeps its byte-order mark.
    return { value: exactNumbers(text.replace(/^\uFEFF/, '')) };
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return { problem: `it is not valid JSON: ${reason}` };
  }
}

/** The deepest nesting of lists and objects. A quote that nobody closes must not cost more time. */
function levelsOf(text: string): number {
  let [level, deepest] = [0, 0];
  for (const [sign] of text.matchAll(/"(?:[^"\\]|\\[^])*"?|[[{\]}]/g)) {
    if (sign === '[' || sign === '{') level += 1;
    else if (sign === ']' || sign === '}') level -= 1;
    deepest = Math.max(deepest, level);
  }
  return deepest;
}
