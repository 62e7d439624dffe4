import { Link } from '@backstage/core-components';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import type {
  AskedApproval,
  GateView,
  RuleOffer,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Failure } from '../../shared/components/Failure';
import { LazyDetails } from '../../shared/components/LazyDetails';
import { useLinks, usePolicyLink } from '../../shared/hooks/useLinks';
import { useText } from '../../shared/hooks/useText';
import { pipelineOf } from './pipelineOf';
import { formatBounds, formatQuestion } from './formatOffer';
import { useFocusOnMount } from '../decision/useFocusOnMount';
import { useOffer } from './useOffer';

const useStyles = makeStyles(theme => ({
  offer: {
    display: 'grid',
    gridTemplateColumns: 'minmax(0, 1fr)',
    gap: theme.spacing(1),
    overflowWrap: 'anywhere',
    padding: theme.spacing(1.5),
    borderRadius: theme.shape.borderRadius,
    background: theme.palette.action.hover,
  },
  question: { fontWeight: 600 },
  text: { margin: 0, fontSize: '0.75rem', whiteSpace: 'pre-wrap' },
}));

/** After the user's approval: a rule that would auto-approve such actions. Nothing if the backend offers none. */
export const OfferedRule = (props: {
  workload: WorkloadDetail;
  gate: GateView;
}) => {
  const { workload, gate } = props;
  const t = useText();
  const classes = useStyles();
  const { offer, error, isLate, wasOld, take } = useOffer(
    pipelineOf(workload),
    gate,
  );
  if (!(take.data || offer || error || isLate || wasOld)) return null;
  const quiet = (line: string) => (
    <Typography variant="body2" color="textSecondary">
      {line}
    </Typography>
  );
  return (
    <div className={classes.offer}>
      {take.data ? (
        <Taken workload={workload} {...take.data} />
      ) : (
        <>
          {error && quiet(t('gate.offer.failed', { why: error.message }))}
          {isLate && quiet(t('gate.offer.late'))}
          {wasOld && (
            <Alert severity="info">
              {t(offer ? 'gate.offer.changed' : 'gate.offer.gone')}
            </Alert>
          )}
          {offer && (
            <>
              <div role="status" className={classes.question}>
                {formatQuestion(t, offer)}
              </div>
              <div>
                {t('gate.offer.spared', {
                  count: offer.gates,
                  spared: String(offer.spared),
                })}{' '}
                {formatBounds(t, offer)}
              </div>
              <LazyDetails summary={t('gate.offer.text')}>
                <pre className={classes.text}>{offer.text}</pre>
              </LazyDetails>
              {take.error && (
                <Failure title={t('gate.offer.notTaken')} error={take.error} />
              )}
              <Button
                variant="contained"
                color="primary"
                disabled={take.isPending}
                onClick={() => take.mutate(offer)}
              >
                {t(offer.mayTake ? 'gate.offer.take' : 'gate.offer.request')}
              </Button>
            </>
          )}
        </>
      )}
    </div>
  );
};

/** Takes the focus, because the button that had it is gone. */
function Taken(props: {
  workload: WorkloadDetail;
  offer: RuleOffer;
  request?: AskedApproval;
}) {
  const { workload, offer, request } = props;
  const t = useText();
  const classes = useStyles();
  const links = useLinks();
  const policyOf = usePolicyLink();
  const sentence = useFocusOnMount<HTMLDivElement>();
  return (
    <>
      <div ref={sentence} tabIndex={-1} className={classes.question}>
        {t(request ? 'gate.offer.requested' : 'gate.offer.taken')}
      </div>
      <div>
        {t('gate.offer.later')} {formatBounds(t, offer)}
      </div>
      {request ? (
        <Link to={links.workload(request.workload, 'gate')}>
          {t('gate.offer.openRequest')}
        </Link>
      ) : (
        <Link to={policyOf(workload)}>{t('gate.offer.openPolicy')}</Link>
      )}
    </>
  );
}
