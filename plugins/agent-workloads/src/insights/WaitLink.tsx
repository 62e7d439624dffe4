import { Link } from '@backstage/core-components';
import type { LongestWait } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { useFigures } from './useFigures';

/** How long a gate waited, as a link to it. */
export const WaitLink = ({ wait }: { wait: LongestWait }) => {
  const t = useText();
  const time = useFigures().formatWait(wait.seconds);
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
