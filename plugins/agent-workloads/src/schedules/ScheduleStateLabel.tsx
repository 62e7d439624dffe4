import type { ScheduleView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stateOfSchedule, toneOfSchedule } from './schedules';
import { StatusLabel } from '../shared/components/StatusLabel';
import { useText } from '../shared/hooks/useText';

/** State of a schedule. */
export const ScheduleStateLabel = (props: {
  schedule: Pick<ScheduleView, 'timing' | 'problem'>;
}) => {
  const t = useText();
  const state = stateOfSchedule(props.schedule);
  return (
    <StatusLabel tone={toneOfSchedule(state)}>
      {t(`schedule.state.${state}`)}
    </StatusLabel>
  );
};
