import type { ScheduleView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Tone } from '../shared/theme/tone';

/** State of a schedule in one word, for people. */
export type ScheduleState = 'active' | 'suspended' | 'problem';

const TONES: Record<ScheduleState, Tone> = {
  active: 'ok',
  suspended: 'idle',
  problem: 'failed',
};

export const toneOfSchedule = (state: ScheduleState): Tone => TONES[state];

/** Somebody has suspended the schedule on purpose, so its problem is not urgent. */
export function stateOfSchedule({
  timing,
  problem,
}: Pick<ScheduleView, 'timing' | 'problem'>): ScheduleState {
  if (timing.suspend) return 'suspended';
  return problem === undefined ? 'active' : 'problem';
}
