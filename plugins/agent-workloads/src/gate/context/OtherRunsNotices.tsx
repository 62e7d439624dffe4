import { makeStyles } from '@material-ui/core/styles';
import { Notice } from '../../shared/components/Notice';
import { useText } from '../../shared/hooks/useText';
import type { GateReview } from '../useGateReview';
import { hasPassed } from './newerRuns';
import { NewerRunsLine } from './NewerRunsLine';

const useStyles = makeStyles(theme => ({
  message: { flex: 1, minWidth: 0, padding: theme.spacing(0.75, 0) },
  icon: { [theme.breakpoints.down('xs')]: { display: 'none' } },
}));

/** The newer runs at a waiting gate, and the locks for which other runs may wait. */
export const OtherRunsNotices = ({ review }: { review: GateReview }) => {
  const {
    newerRuns = [],
    newerRunsIncomplete,
    locks = [],
  } = review.dossier.data?.context ?? {};
  const t = useText();
  const classes = useStyles();
  return (
    <>
      {newerRuns.length > 0 && (
        <Notice
          severity={newerRuns.some(hasPassed) ? 'warning' : 'info'}
          classes={classes}
          gutterBottom
        >
          <NewerRunsLine workload={review.workload} runs={newerRuns} />
        </Notice>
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
