import type { JobTime } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Tone } from '../shared/theme/tone';

export type TimeState = JobTime['state'];

export const TIME_TONES: Record<TimeState, Tone> = {
  Failed: 'failed',
  Missed: 'expired',
  Stopped: 'stopped',
  Running: 'running',
  Succeeded: 'ok',
  Dismissed: 'skipped',
  NoRun: 'idle',
};

const MISSING: readonly TimeState[] = ['Failed', 'Missed', 'Stopped'];
const BY_URGENCY: readonly TimeState[] = [
  ...MISSING,
  'Running',
  'Succeeded',
  'Dismissed',
  'NoRun',
];

/** Whether the work of a time is still to be done. */
export const isMissing = ({ state }: Pick<JobTime, 'state'>): boolean =>
  MISSING.includes(state);

/** The states that occur, the most urgent first. */
export function countStates(
  times: readonly JobTime[],
): Array<{ state: TimeState; count: number }> {
  return BY_URGENCY.map(state => ({
    state,
    count: times.filter(time => time.state === state).length,
  })).filter(({ count }) => count > 0);
}
