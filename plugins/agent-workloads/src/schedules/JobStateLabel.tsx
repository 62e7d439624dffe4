import type { JobView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { StatusLabel } from '../shared/components/StatusLabel';
import { useText } from '../shared/hooks/useText';
import type { Tone } from '../shared/theme/tone';

const TONES: Record<JobView['state'], Tone> = {
  CannotStart: 'failed',
  Overdue: 'failed',
  Stuck: 'failed',
  Failing: 'failed',
  Suspended: 'idle',
  Stopped: 'stopped',
  NotChecked: 'skipped',
  NoResult: 'idle',
  Healthy: 'ok',
};

/** Whether a job works. A healthy one with missing times or failed steps isn't green. */
export function JobStateLabel({ job }: { job: JobView }) {
  const { state, missingCount, message } = job;
  const isIncomplete = state === 'Healthy' && Boolean(missingCount || message);
  return (
    <StatusLabel tone={isIncomplete ? 'blocked' : TONES[state]}>
      {useText()(`schedule.state.${state}`)}
    </StatusLabel>
  );
}
