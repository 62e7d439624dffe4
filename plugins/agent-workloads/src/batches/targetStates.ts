import type { BatchTarget } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Tone } from '../shared/theme/tone';

export type TargetState = BatchTarget['state'] | 'WaitingForYou';
export type TargetGroup = { state: TargetState; targets: BatchTarget[] };

/** In the order of the page: what needs attention comes first. */
export const TARGET_TONES: Record<TargetState, Tone> = {
  WaitingForYou: 'waiting',
  Failed: 'failed',
  Refused: 'blocked',
  Unknown: 'blocked',
  Waiting: 'waiting',
  Running: 'running',
  Done: 'ok',
  Rejected: 'rejected',
  Expired: 'expired',
  NothingToChange: 'skipped',
  Stopped: 'stopped',
  Queued: 'idle',
  NotLaunched: 'skipped',
};

const ACTION_STATES = {
  launch: ['NotLaunched'],
  retry: ['Failed', 'Refused'],
  stop: ['Queued', 'Running', 'Waiting'],
};

export type BatchAction = keyof typeof ACTION_STATES;

/** How many targets an action would affect. */
export const countAffected = (
  targets: readonly BatchTarget[],
  action: BatchAction,
): number =>
  targets.filter(({ state }) => ACTION_STATES[action].includes(state)).length;

function getState({ state, canDecide }: BatchTarget): TargetState {
  if (state === 'Waiting' && canDecide) return 'WaitingForYou';
  // A newer backend can have more states.
  return state in TARGET_TONES ? state : 'Unknown';
}

export function groupByState(targets: readonly BatchTarget[]): TargetGroup[] {
  return (Object.keys(TARGET_TONES) as TargetState[])
    .map(state => ({
      state,
      targets: targets.filter(target => getState(target) === state),
    }))
    .filter(group => group.targets.length > 0);
}
