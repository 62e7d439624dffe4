/** The possible values of a workload's `status.phase`. @public */
export const PHASES = [
  'Pending',
  'Running',
  'Suspended',
  'Completed',
  'Failed',
] as const;
/** One of `PHASES`. @public */
export type Phase = (typeof PHASES)[number];

/** The states of a workload in the API: its phases, and `Rejected` if a gate was rejected or expired. @public */
export const WORKLOAD_STATES = [...PHASES, 'Rejected'] as const;

/** The statuses that the UI shows: a workload's {@link Standing} if it has one, and otherwise its state. @public */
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
/** One of `SHOWN_STATES`. @public */
export type ShownState = (typeof SHOWN_STATES)[number];

/**
 * The allowed phase transitions: for each phase, those that can follow it. Phases can be skipped, because the
 * controller may not observe each one. `Pending` after a final phase starts the next attempt.
 * @public
 */
export const MAY_FOLLOW = {
  Pending: ['Running', 'Suspended', 'Completed', 'Failed'],
  Running: ['Suspended', 'Completed', 'Failed'],
  Suspended: ['Running', 'Completed', 'Failed'],
  Completed: ['Pending'],
  Failed: ['Pending'],
} as const satisfies Record<Phase, readonly Phase[]>;

/** State of a gate. @public */
export type GateState =
  | 'Waiting'
  | 'Approved'
  | 'Answered'
  | 'Rejected'
  | 'TimedOut'
  | 'Bypassed'
  | 'Cancelled';

/** Whether the attempt has ended. @public */
export function isFinalPhase(phase: Phase | undefined): boolean {
  return phase === 'Completed' || phase === 'Failed';
}

/** The placeholder deadline of a gate that has no timeout of its own. @public */
export const NO_DEADLINE = '9999-12-31T00:00:00Z';
