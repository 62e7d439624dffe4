import type { CronWorkflowView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { StatusLabel } from '../shared/components/StatusLabel';
import { useText } from '../shared/hooks/useText';
import { ScheduleStateLabel } from './ScheduleStateLabel';

/** State of a CronWorkflow, in the words of a schedule. */
export const CronStateLabel = (props: { cron: CronWorkflowView }) => {
  const t = useText();
  const { state, problem } = props.cron;
  const timing = { suspend: state === 'Suspended' };
  return state === 'Stopped' ? (
    <StatusLabel tone="stopped">{t('schedule.cron.stopped')}</StatusLabel>
  ) : (
    <ScheduleStateLabel schedule={{ timing, problem }} />
  );
};
