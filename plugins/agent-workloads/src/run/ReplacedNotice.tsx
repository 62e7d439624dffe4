import { Link } from '@backstage/core-components';
import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Notice } from '../shared/components/Notice';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';

/** Links to the batch that has replaced a workload. A waiting gate has its own notice. */
export const ReplacedNotice = ({ workload }: { workload: WorkloadDetail }) => {
  const { replacedByBatch, gateHistory } = workload;
  const t = useText();
  const links = useLinks();
  if (!replacedByBatch || gateHistory.some(gate => gate.replacedByBatch))
    return null;
  return (
    <Notice severity="info" title={t('batch.replaced')} gutterBottom>
      {t('batch.replacedText')}{' '}
      <Link
        to={links.batch(replacedByBatch)}
        underline="always"
        color="inherit"
      >
        {t('gate.notice.replacedLink')}
      </Link>
    </Notice>
  );
};
