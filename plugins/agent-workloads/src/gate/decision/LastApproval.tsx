import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import type {
  DecisionView,
  GateView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { EntityLink } from '../../shared/components/EntityLink';
import { RefText } from '../../shared/components/RefText';
import { saySelection } from './saySelection';
import { useText } from '../../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  alert: { marginBottom: theme.spacing(1.5), overflowWrap: 'anywhere' },
}));

/** What the next approver must know about the approvals so far. Renders nothing if there are none. */
export const LastApproval = (props: {
  gate: GateView;
  last?: DecisionView;
  /** True if the user has another selection than the last approver. */
  isDifferent: boolean;
}) => {
  const { gate, last, isDifferent } = props;
  const t = useText();
  const classes = useStyles();
  if (!last || gate.given.length === 0) {
    return null;
  }
  // The policy denies an edit, for example.
  const isStuck =
    gate.given.length >= (gate.terms.requiredApprovals ?? 1) &&
    gate.missing.length > 0;
  if (isStuck) {
    return (
      <Alert severity="warning" className={classes.alert}>
        <AlertTitle>{t('gate.last.stuck')}</AlertTitle>
        <RefText
          text={t('gate.result.needsMore', {
            missing: gate.missing.join('; '),
          })}
        />
      </Alert>
    );
  }
  const selection = saySelection(t, last.selection);
  return gate.viewer.mayDecide ? (
    <Alert severity="info" className={classes.alert}>
      <EntityLink entityRef={last.by} />{' '}
      {selection ? t('gate.last.selection', { selection }) : t('gate.last.all')}{' '}
      {t(isDifferent ? 'gate.last.different' : 'gate.last.same')}
    </Alert>
  ) : null;
};
