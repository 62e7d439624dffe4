import Button from '@material-ui/core/Button';
import type {
  GateDossier,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ErrorAlert } from '../../shared/components/ErrorAlert';
import { Notice } from '../../shared/components/Notice';
import { RefText } from '../../shared/components/RefText';
import { useText } from '../../shared/hooks/useText';
import { useContinue } from './useContinue';

/** Says why approved actions wait, and lets an approver run them. Nothing if none waits. */
export const ContinueNotice = (props: {
  workload: WorkloadDetail;
  dossier: GateDossier;
  onContinued(): void;
}) => {
  const { workload, dossier, onContinued } = props;
  const t = useText();
  const request = useContinue(workload, dossier.gate.nodeId, onContinued);
  const waiting = dossier.actions.flatMap(({ portal }) =>
    portal?.result?.state === 'waiting' ? portal.result : [],
  );
  if (waiting.length === 0) return null;
  const approvers = dossier.gate.terms.approvers?.join(', ') ?? '';
  return (
    <Notice
      severity="warning"
      title={t('gate.portal.waits', { count: waiting.length })}
      gutterBottom
    >
      <RefText text={`${waiting[0]?.message?.replace(/\.$/, '')}.`} />
      <p style={{ margin: '8px 0' }}>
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
        <ErrorAlert
          title={t('gate.portal.continueFailed')}
          error={request.error}
        />
      )}
    </Notice>
  );
};
