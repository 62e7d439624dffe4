import { Notice } from '../../shared/components/Notice';
import { useText } from '../../shared/hooks/useText';
import type { GateReview } from '../useGateReview';
import { NewerRunsNotices } from './NewerRunsNotices';

/** The newer runs at a waiting gate, and the locks for which other runs may wait. */
export const OtherRunsNotices = ({ review }: { review: GateReview }) => {
  const context = review.dossier.data?.context;
  const locks = context?.locks ?? [];
  const t = useText();
  return (
    <>
      <NewerRunsNotices workload={review.workload} found={context} />
      {/* A start gate explains its lock with its deadline. */}
      {locks.length > 0 && !review.gate.beforeStart && (
        <Notice severity="info" gutterBottom>
          {t('gate.context.locks', {
            count: locks.length,
            names: locks.map(name => `“${name}”`).join(', '),
          })}
        </Notice>
      )}
    </>
  );
};
