import { Link } from '@backstage/core-components';
import { useLinks } from '../../shared/hooks/useLinks';
import { useText } from '../../shared/hooks/useText';
import type { GateReview } from '../useGateReview';

/** Says whether a waiting start gate holds a new run or a retry. */
export const StartGateText = ({ review }: { review: GateReview }) => {
  const { workload, gate, suspend } = review;
  const t = useText();
  const links = useLinks();
  const attempt = gate.attempt - 1;
  return (
    <p style={{ margin: 0, fontSize: '1rem' }}>
      {t(suspend?.isRetry ? 'gate.start.retry' : 'gate.start.first')}{' '}
      {suspend?.isRetry && (
        <Link
          underline="always"
          to={links.workload(workload, 'overview', { attempt })}
        >
          {t('gate.start.failedAttempt', { attempt: String(attempt) })}
        </Link>
      )}
    </p>
  );
};
