import { Notice } from '../../shared/components/Notice';
import { useText } from '../../shared/hooks/useText';
import type { GateReview } from '../useGateReview';
import { hasPassed } from './newerRuns';
import { NewerRunText } from './NewerRunText';

/** The newer runs at a waiting gate, and the locks for which other runs may wait. */
export const OtherRunsNotices = ({ review }: { review: GateReview }) => {
  const {
    newerRuns = [],
    newerRunsIncomplete,
    locks = [],
  } = review.dossier.data?.context ?? {};
  const t = useText();
  const passed = newerRuns.filter(hasPassed).length;
  return (
    <>
      {newerRuns.length > 0 && (
        <Notice
          severity={passed > 0 ? 'warning' : 'info'}
          title={
            passed > 0
              ? t('gate.newer.passed', { count: passed })
              : t('gate.newer.waiting', { count: newerRuns.length })
          }
          items={newerRuns.map(run => (
            <NewerRunText workload={review.workload} run={run} />
          ))}
          gutterBottom
        />
      )}
      {newerRunsIncomplete && (
        <Notice severity="warning" gutterBottom>
          {t('gate.newer.incomplete')}
        </Notice>
      )}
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
