import type {
  AttemptSummary,
  GateOutcome,
  ShownGateState,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { POLICY_ACTOR } from '../actions/actionRecords';
import { toShownResolution, type RecordedResolution } from './resolution';
import { readSelection } from './selection';

// The only place that tells outcomes apart. It reads what every release has stored, so old gates need no migration.

type Gate = Pick<
  WorkloadGate,
  'state' | 'resolution' | 'proposalDigest' | 'policy' | 'nothingFound'
>;

/** How people read the states whose names aren't words. */
export const GATE_STATE_TITLES: Partial<Record<ShownGateState, string>> = {
  Changed: 'Approved with changes',
  NothingApproved: 'No action approved',
  SentBack: 'Sent back',
  TimedOut: 'Expired',
};

/** What was decided at a gate, even if the run has yet to act on it. */
export function classifyResolution(
  gate: Gate,
  resolution: RecordedResolution,
): ShownGateState {
  const { state } = toShownResolution(gate, resolution);
  if (resolution.sentBack) return 'SentBack';
  if (state !== 'Approved') return state;
  if (resolution.by.includes(POLICY_ACTOR))
    return gate.nothingFound ? 'NothingProposed' : state;
  const { excluded, edited } = readSelection(resolution);
  // A gate has no action IDs, so only excluding every action proves that none runs.
  if (excluded && excluded.length === gate.policy?.actionVerdicts?.length)
    return 'NothingApproved';
  return excluded || edited ? 'Changed' : state;
}

/** The state that people see. A gate that was bypassed or cancelled can still have a resolution, which had no effect. */
export function getShownGateState(gate: Gate): ShownGateState {
  const { state, resolution } = gate;
  return resolution && (state === resolution.state || state === 'Answered')
    ? classifyResolution(gate, resolution)
    : state;
}

/** The outcome to show in place of an attempt's state, if "Rejected" or "Completed" would mislead. */
export function findGateOutcome(
  { state, standing }: Pick<AttemptSummary, 'state' | 'standing'>,
  gates: readonly Gate[],
): GateOutcome | undefined {
  if (standing) return undefined;
  const shown = gates.map(getShownGateState);
  if (state === 'Rejected' && shown.includes('SentBack')) return 'SentBack';
  return state === 'Completed' &&
    shown.length > 0 &&
    shown.every(each => each === 'NothingApproved')
    ? 'NothingApproved'
    : undefined;
}
