import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import { getDuration } from '../../shared/format/time';
import { Elapsed } from '../../shared/components/Times';

/** How long a step took. Only an active one has a timer, because a table can have a thousand. */
export const StepDuration = (props: {
  step: Pick<NodeView, 'startedAt' | 'finishedAt'>;
}) => {
  const timeFormat = useTimeFormat();
  const { startedAt, finishedAt } = props.step;
  if (startedAt && !finishedAt) {
    return <Elapsed from={startedAt} />;
  }
  const ms = getDuration(startedAt, finishedAt, 0);
  return <>{ms === undefined ? '–' : timeFormat.duration(ms)}</>;
};
