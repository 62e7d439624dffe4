import {
  failedTries,
  type GateOutcome,
  type NodeView,
  SHOWN_STATES,
  type ShownGateState,
  type ShownState,
  type WorkloadState,
  type WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Meaning of a state for people. It sets colour and icon. */
export type Tone =
  | 'ok'
  | 'answered'
  | 'empty'
  | 'running'
  | 'waiting'
  | 'blocked'
  | 'failed'
  | 'bypassed'
  | 'rejected'
  | 'expired'
  | 'retrying'
  | 'stopped'
  | 'idle'
  | 'skipped';

/** Only a whole run can find nothing. */
export type StepTone = Exclude<Tone, 'empty'>;

export type NodePhase = NodeView['phase'];

/**
 * The fields that determine a run's displayed state. A newer backend may send
 * an unknown `standing`.
 */
export interface RunStatus {
  state: WorkloadState;
  standing?: string;
  gateOutcome?: GateOutcome;
  wait?: WorkloadSummary['wait'];
  target?: string;
}

/** The state to display for a run. */
export const getShownState = ({ state, standing }: RunStatus): ShownState =>
  SHOWN_STATES.find(each => each === standing) ?? state;

/**
 * The translation key of a run's state. For a run with a target, "nothing
 * found" reads "nothing to change".
 */
export const getStateText = (run: RunStatus) => {
  if (run.wait) return `common.wait.${run.wait.state}` as const;
  if (run.gateOutcome) return `common.gateState.${run.gateOutcome}` as const;
  return run.target && getShownState(run) === 'NothingFound'
    ? 'common.nothingToChange'
    : (`common.state.${getShownState(run)}` as const);
};

const STATE_TONES: Record<ShownState, Tone> = {
  Pending: 'idle',
  Running: 'running',
  Retrying: 'retrying',
  Blocked: 'blocked',
  Suspended: 'waiting',
  Completed: 'ok',
  Differs: 'failed',
  NothingFound: 'empty',
  Failed: 'failed',
  // Not an error: a person or the policy said no.
  Rejected: 'rejected',
  Expired: 'expired',
  Stopped: 'stopped',
};

const NODE_TONES: Record<NodePhase, StepTone> = {
  NotStarted: 'idle',
  Pending: 'idle',
  Running: 'running',
  Waiting: 'waiting',
  Succeeded: 'ok',
  Skipped: 'skipped',
  Failed: 'failed',
  Error: 'failed',
  Omitted: 'skipped',
};

const GATE_TONES: Record<ShownGateState, StepTone> = {
  Waiting: 'waiting',
  Approved: 'ok',
  Changed: 'ok',
  NothingApproved: 'rejected',
  NothingProposed: 'skipped',
  Revoked: 'rejected',
  SentBack: 'rejected',
  // Only the workflow knows whether the answer means yes.
  Answered: 'answered',
  Rejected: 'rejected',
  TimedOut: 'expired',
  Bypassed: 'bypassed',
  Cancelled: 'skipped',
};

/** An empty result deserves attention, unless it means that a component is already up to date. */
export const getRunTone = (run: RunStatus): Tone => {
  if (run.wait) return 'idle';
  if (run.gateOutcome) return GATE_TONES[run.gateOutcome];
  return getStateText(run) === 'common.nothingToChange'
    ? 'skipped'
    : STATE_TONES[getShownState(run)];
};

/** The state of a step. A closed gate shows its outcome, because Argo knows only succeeded and failed. */
export type StepState = {
  tone: StepTone;
  /** Key of its text. */
  text:
    | 'common.state.Blocked'
    | 'common.state.Retrying'
    | 'common.state.Stopped'
    | `common.gateState.${ShownGateState}`
    | `common.nodePhase.${NodePhase}`;
};

export function getStepState(
  step: Pick<NodeView, 'phase' | 'blocked' | 'tries' | 'suspend' | 'stopped'>,
  gate?: ShownGateState,
): StepState {
  const { phase, blocked } = step;
  if (blocked) return { tone: 'blocked', text: 'common.state.Blocked' };
  if (failedTries(step).length > 0)
    return { tone: 'retrying', text: 'common.state.Retrying' };
  // The waiting tone means that a person is needed.
  if (phase === 'Waiting' && step.suspend?.isGate === false)
    return { tone: 'running', text: 'common.nodePhase.Waiting' };
  if (gate && gate !== 'Waiting')
    return { tone: GATE_TONES[gate], text: `common.gateState.${gate}` };
  // Argo calls it failed, or even succeeded if it exited with 0.
  return step.stopped
    ? { tone: 'stopped', text: 'common.state.Stopped' }
    : { tone: NODE_TONES[phase], text: `common.nodePhase.${phase}` };
}

export const getGateTone = (state: ShownGateState): Tone => GATE_TONES[state];

/** The colour of a policy's verdict. */
export const VERDICT_TONES: Record<'allow' | 'review' | 'deny', Tone> = {
  allow: 'ok',
  review: 'waiting',
  deny: 'failed',
};
