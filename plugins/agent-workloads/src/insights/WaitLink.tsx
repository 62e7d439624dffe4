import { Link } from '@backstage/core-components';
import type { LongestWait } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { useTimeFormat } from '../shared/hooks/useTimeFormat';

/** How long a gate waited, as a link to it. */
export const WaitLink = ({ wait }: { wait: LongestWait }) => {
  const t = useText();
  const time = useTimeFormat().duration(wait.seconds * 1000);
  const query = { attempt: wait.attempt, gate: wait.nodeId };
  return (
    <Link
      to={useLinks().workload(wait, 'gate', query)}
      title={wait.objective}
      underline="always"
    >
      {wait.isWaiting ? t('insights.stillWaiting', { time }) : time}
    </Link>
  );
};
