/**
 * How a gate ended, as its record and the API say it.
 * @public
 */
export interface GateEnd {
  state: string;
  /** For programs. */
  reason?: string;
  deadline: string;
  evidenceChanged?: boolean;
  /** Whose approvals count. */
  given: readonly string[];
  /** Absent if the portal did not end the gate. */
  outcome?: { by: readonly string[]; comment?: string; sentBack?: boolean };
}

/**
 * Says how a gate ended, for people. The comment keeps its lines.
 * @public
 */
export function gateEndText(
  gate: GateEnd,
  say: { person(ref: string): string; time(time: string): string },
): string {
  const { state, outcome, given } = gate;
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
  const what = `${outcome.sentBack ? 'Sent back' : state} by ${named(
    outcome.by,
  )}`;
  return outcome.comment ? `${what}: ${outcome.comment}` : what;
}
