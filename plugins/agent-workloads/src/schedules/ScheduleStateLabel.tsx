import type { ScheduleTiming } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { StatusLabel } from '../shared/components/StatusLabel';
import { useText } from '../shared/hooks/useText';

const TONES = { active: 'ok', suspended: 'idle', problem: 'failed' } as const;

/** State of a schedule. */
export const ScheduleStateLabel = (props: {
  schedule: { timing: Pick<ScheduleTiming, 'suspend'>; problem?: string };
}) => {
  const t = useText();
  const { timing, problem } = props.schedule;
  const health = problem === undefined ? 'active' : 'problem';
  // Somebody has suspended the schedule on purpose, so its problem is not urgent.
  const state = timing.suspend ? 'suspended' : health;
  return (
    <StatusLabel tone={TONES[state]}>
      {t(`schedule.state.${state}`)}
    </StatusLabel>
  );
};
