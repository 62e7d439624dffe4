import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import type {
  GateDossier,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Failure } from '../../shared/components/Failure';
import { RefText } from '../../shared/components/RefText';
import { useText } from '../../shared/hooks/useText';
import { useContinue } from './useContinue';

const useStyles = makeStyles(theme => ({
  alert: { marginBottom: theme.spacing(1), overflowWrap: 'anywhere' },
  next: { margin: theme.spacing(1, 0) },
}));

/** Says why approved actions wait, and lets an approver run them. Nothing if none waits. */
export const ContinueNotice = (props: {
  workload: WorkloadDetail;
  dossier: GateDossier;
  onContinued(): void;
}) => {
  const { workload, dossier, onContinued } = props;
  const t = useText();
  const classes = useStyles();
  const request = useContinue(workload, dossier.gate.nodeId, onContinued);
  const waiting = dossier.actions.flatMap(({ portal }) =>
    portal?.result?.state === 'waiting' ? portal.result : [],
  );
  if (waiting.length === 0) return null;
  const approvers = dossier.gate.terms.approvers?.join(', ') ?? '';
  return (
    <Alert severity="warning" className={classes.alert}>
      <AlertTitle>
        {t('gate.portal.waits', { count: waiting.length })}
      </AlertTitle>
      <RefText text={`${waiting[0]?.message?.replace(/\.$/, '')}.`} />
      <p className={classes.next}>
        {dossier.mayContinue ? (
          t('gate.portal.youContinue')
        ) : (
          <RefText text={t('gate.portal.othersContinue', { approvers })} />
        )}
      </p>
      {dossier.mayContinue && (
        <Button
          variant="contained"
          color="primary"
          disabled={request.isPending}
          onClick={() => request.mutate()}
        >
          {t('gate.portal.continue')}
        </Button>
      )}
      {request.error && (
        <Failure
          title={t('gate.portal.continueFailed')}
          error={request.error}
        />
      )}
    </Alert>
  );
};
