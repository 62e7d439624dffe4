/**
 * How an approval gate ended, who decided, and their comment. Pass it to {@link gateEndText} to get a sentence such
 * as "Approved by Petra".
 * @public
 */
export interface GateEnd {
  /** How the gate ended, such as `Approved`, `Rejected` or `TimedOut`. */
  state: string;
  /** A more specific outcome, such as `SentBack` or `Revoked`. */
  standing?: string;
  /** The recorded reason why the gate ended. Used if there is no `outcome`. */
  reason?: string;
  /** The timestamp by which approvers had to decide. Used only if `state` is `TimedOut`. */
  deadline: string;
  /** True if the evidence changed after the gate opened, so no approval counted. Used only if `state` is `TimedOut`. */
  evidenceChanged?: boolean;
  /** The entity refs of the users whose approvals count. */
  given: readonly string[];
  /** Who decided, with their comment. Absent if the controller did not end the gate. */
  outcome?: { by: readonly string[]; comment?: string };
}

/**
 * Describes how an approval gate ended, for example "Approved by Petra". `say` provides the functions that format
 * user refs and timestamps. Line breaks in the approver's comment are kept.
 * @public
 */
export function gateEndText(
  gate: GateEnd,
  say: { person(ref: string): string; time(time: string): string },
): string {
  const { state, standing = state, outcome, given } = gate;
  const named = (refs: readonly string[]) => refs.map(say.person).join(', ');
  if (state === 'TimedOut') {
    const before = `before ${say.time(gate.deadline)}`;
    if (gate.evidenceChanged)
      return `The evidence changed after the gate opened, so no approval counted ${before}`;
    return given.length > 0
      ? `Only ${named(given)} approved ${before}`
      : `Nobody decided ${before}`;
  }
  if (!outcome) {
    const { reason = state } = gate;
    // These are Argo's words.
    return reason.startsWith('Stopped with strategy')
      ? 'Somebody stopped the run'
      : reason;
  }
  const by = `by ${named(outcome.by)}`;
  const sentences: Record<string, string> = {
    SentBack: `Sent back ${by}`,
    Answered: `Answered ${by}`,
    NothingApproved: `All actions excluded ${by}`,
    Revoked: `Approved ${by}, but later revoked`,
  };
  const what = sentences[standing] ?? `${state} ${by}`;
  return outcome.comment ? `${what}: ${outcome.comment}` : what;
}
