/**
 * The possible values of an AgentWorkload's `status.phase`: `Pending`, `Running`, `Suspended` (waiting for approval),
 * `Completed` and `Failed`.
 * @public
 */
export const PHASES = [
  'Pending',
  'Running',
  'Suspended',
  'Completed',
  'Failed',
] as const;
/**
 * How far an AgentWorkload's current run has got, as in its `status.phase`: `Pending`, `Running`, `Suspended`
 * (waiting for approval), `Completed` or `Failed`.
 * @public
 */
export type Phase = (typeof PHASES)[number];

/**
 * The values of a workload's `state` in the REST API: `Pending`, `Running`, `Suspended` (waiting for approval),
 * `Completed`, `Failed`, and `Rejected` if approval was rejected or expired.
 * @public
 */
export const WORKLOAD_STATES = [...PHASES, 'Rejected'] as const;

/**
 * All statuses that the UI can show for a workload. Besides its states, such as `Running` and `Failed`, they include
 * more specific ones, such as `Blocked` (can't start) and `Expired` (nobody approved in time).
 * @public
 */
export const SHOWN_STATES = [
  'Pending',
  'Running',
  'Retrying',
  'Blocked',
  'Suspended',
  'Completed',
  'Differs',
  'NothingFound',
  'Failed',
  'Rejected',
  'Expired',
  'Stopped',
] as const;
/**
 * The status that the UI shows for a workload: either its state, such as `Running` or `Failed`, or a more specific
 * one, such as `Blocked` (can't start) or `Expired` (nobody approved in time).
 * @public
 */
export type ShownState = (typeof SHOWN_STATES)[number];

/**
 * The state of a step at which a run waits for approval: `Waiting`, `Approved`, `Answered` (people supplied the
 * values that it asked for), `Rejected`, `TimedOut`, `Bypassed` (ended outside Backstage) or `Cancelled` (the run
 * ended first).
 * @public
 */
export type GateState =
  | 'Waiting'
  | 'Approved'
  | 'Answered'
  | 'Rejected'
  | 'TimedOut'
  | 'Bypassed'
  | 'Cancelled';

/**
 * Returns true if a workload's `status.phase` is `Completed` or `Failed`. To find out whether a run has ended, use
 * {@link hasRunEnded}.
 * @public
 */
export function isFinalPhase(phase: Phase | undefined): boolean {
  return phase === 'Completed' || phase === 'Failed';
}

/**
 * Returns true if a workload or attempt from the REST API has ended: it completed, failed, or was stopped. A run that
 * was stopped before it started has ended, although its phase stays `Pending`.
 * @public
 */
export function hasRunEnded(run: {
  phase: Phase;
  standing?: ShownState;
}): boolean {
  return isFinalPhase(run.phase) || run.standing === 'Stopped';
}

/**
 * The timestamp that an approval gate has as its `deadline` if it can wait indefinitely. Compare a deadline with it
 * before you display it.
 * @public
 */
export const NO_DEADLINE = '9999-12-31T00:00:00Z';

/**
 * How many minutes the deletion of a workload or an environment waits for Argo to end a run and store the logs of its
 * steps.
 * @public
 */
export const LOG_WAIT_MINUTES = 2;
