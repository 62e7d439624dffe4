import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Failure } from '../../shared/components/Failure';
import { useMe } from '../../shared/hooks/usePeople';
import { useText } from '../../shared/hooks/useText';
import { useRemind } from './useRemind';

const useStyles = makeStyles(theme => ({
  row: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(1),
    margin: theme.spacing(0.5, 0),
  },
}));

/** Whether a gate waits for people, and the user can't decide. */
export const needsOthers = ({
  state,
  terms,
  missing,
  viewer,
}: GateView): boolean =>
  state === 'Waiting' &&
  terms.mode !== 'Policy' &&
  missing.length > 0 &&
  !viewer.mayDecide;

/** Lets the requester remind those who can decide. Nothing for other people. */
export const RemindButton = (props: {
  workload: WorkloadDetail;
  gate: GateView;
}) => {
  const { workload, gate } = props;
  const t = useText();
  const classes = useStyles();
  const me = useMe()?.toLowerCase();
  const remind = useRemind(workload, gate.nodeId);
  if (!me || me !== workload.requester?.toLowerCase() || !needsOthers(gate))
    return null;
  return (
    <div className={classes.row}>
      <Button
        size="small"
        variant="outlined"
        color="primary"
        onClick={() => remind.mutate()}
      >
        {t('workload.banner.remind')}
      </Button>
      <span aria-live="polite">{remind.data && `${remind.data.message}.`}</span>
      {remind.error && (
        <Failure
          title={t('workload.banner.remindFailed')}
          error={remind.error}
        />
      )}
    </div>
  );
};
