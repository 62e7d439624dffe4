import type {
  AgentWorkloadStatus,
  ListWorkloadsQuery,
  Phase,
  Standing,
  WorkloadState,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findBlockedMessage, STEP_BLOCKED } from './blockedStep';
import { STEP_RETRIED } from '../run/retriedStep';
import { NOTHING_FOUND } from './nothingFound';
import { ACTIONS_FAILED } from './findResultProblems';

/** Reasons of the condition `Succeeded` if a gate ended the run. */
export const GATE_REJECTION_REASONS: readonly string[] = [
  'GateRejected',
  'GateTimedOut',
];

/** Reason of the condition `ResultDiffers` if the run went against a decision. */
export const DECISION_UNDONE = 'DecisionUndone';

/** Reason of the condition `ResultDiffers` if a step failed after a decision, and the run's own failure doesn't name it. */
export const STEP_FAILED = 'StepFailed';

/** The label that the UI shows instead of the state if a condition has this reason in this phase. The first match wins. */
const STANDINGS: ReadonlyArray<[Phase, reason: string, Standing]> = [
  ['Pending', 'Stopped', 'Stopped'],
  ['Pending', 'ShutdownRequested', 'Stopped'],
  ['Running', STEP_BLOCKED, 'Blocked'],
  ['Running', STEP_RETRIED, 'Retrying'],
  ['Completed', 'ResultDiffers', 'Differs'],
  ['Completed', DECISION_UNDONE, 'Differs'],
  ['Completed', ACTIONS_FAILED, 'Differs'],
  ['Completed', NOTHING_FOUND, 'NothingFound'],
  ['Failed', 'GateTimedOut', 'Expired'],
  ['Failed', 'Stopped', 'Stopped'],
  ['Failed', 'Deleted', 'Stopped'],
];

/** Returns the phase of a run, its state, and the label that the UI shows instead of the state. */
export function computeStanding({
  phase = 'Pending',
  conditions = [],
}: Pick<AgentWorkloadStatus, 'phase' | 'conditions'> = {}): {
  phase: Phase;
  state: WorkloadState;
  standing?: Standing;
} {
  const reasons = conditions.map(({ reason }) => reason);
  const refused = reasons.some(reason =>
    GATE_REJECTION_REASONS.includes(reason),
  );
  const state = phase === 'Failed' && refused ? 'Rejected' : phase;
  const [, , standing] =
    STANDINGS.find(
      ([when, reason]) => when === phase && reasons.includes(reason),
    ) ?? [];
  if (standing) return { phase, state, standing };
  return phase === 'Pending' && findBlockedMessage({ conditions })
    ? { phase, state, standing: 'Blocked' }
    : { phase, state };
}

/** True if a list should contain runs of this state. */
export function matchesStateFilter(
  state: WorkloadState,
  { state: states, phase: phases }: Pick<ListWorkloadsQuery, 'state' | 'phase'>,
): boolean {
  const phase = state === 'Rejected' ? 'Failed' : state;
  return (
    (!states?.length || states.includes(state)) &&
    (!phases?.length || phases.includes(phase))
  );
}
