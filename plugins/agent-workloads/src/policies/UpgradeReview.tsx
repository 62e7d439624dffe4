import Button from '@material-ui/core/Button';
import type {
  PipelinePolicy,
  PipelineRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ErrorAlert } from '../shared/components/ErrorAlert';
import { Notice } from '../shared/components/Notice';
import { useText } from '../shared/hooks/useText';
import { useConfirmPolicy } from './usePolicy';
import { RefText } from '../shared/components/RefText';

/** Says why a policy from before OPA auto-approves nothing, and lets an administrator confirm it. */
export const UpgradeReview = (props: {
  pipeline: PipelineRef;
  policy: PipelinePolicy;
  onConfirmed(policy: PipelinePolicy): void;
}) => {
  const { upgradeReview, mayEdit, editRefusal = '', version } = props.policy;
  const t = useText();
  const confirm = useConfirmPolicy(props.pipeline, props.onConfirmed);
  if (!upgradeReview)
    return confirm.isSuccess ? (
      <Notice severity="success" gutterBottom>
        {t('policy.upgrade.confirmed')}
      </Notice>
    ) : null;
  const error = upgradeReview.findings.find(({ isError }) => isError);
  const canConfirm = mayEdit && !error;
  const advice = canConfirm ? 'correctOrConfirm' : 'correct';
  return (
    <Notice severity="warning" title={t('policy.upgrade.title')} gutterBottom>
      {t('policy.upgrade.why')}
      {error ? <p>{error.message}</p> : ' '}
      {mayEdit ? t(`policy.upgrade.${advice}`) : <RefText text={editRefusal} />}
      {canConfirm && (
        <div style={{ marginTop: 8 }}>
          <Button
            variant="outlined"
            color="inherit"
            disabled={confirm.isPending}
            onClick={() => confirm.mutate(version)}
          >
            {t('policy.upgrade.confirm')}
          </Button>
        </div>
      )}
      {confirm.error && (
        <ErrorAlert title={t('policy.upgrade.failed')} error={confirm.error} />
      )}
    </Notice>
  );
};
