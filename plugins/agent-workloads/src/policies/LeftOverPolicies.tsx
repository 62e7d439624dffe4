import Button from '@material-ui/core/Button';
import type {
  PipelinePolicy,
  PipelineRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ErrorAlert } from '../shared/components/ErrorAlert';
import { Notice } from '../shared/components/Notice';
import { useText } from '../shared/hooks/useText';
import { useLeftOverAnswer } from './usePolicy';
import { RefText } from '../shared/components/RefText';

/**
 * Lists the policies of removed pipelines. If one may belong to this pipeline,
 * the user can adopt or decline it.
 */
export const LeftOverPolicies = (props: {
  pipeline: PipelineRef;
  policy: PipelinePolicy;
  onSaved(policy: PipelinePolicy): void;
}) => {
  const { pipeline, policy, onSaved } = props;
  const t = useText();
  const { leftOvers = [], mayEdit, editRefusal, version } = policy;
  const answer = useLeftOverAnswer(pipeline, version, onSaved);
  const isBusy = answer.isPending;
  const others = leftOvers.filter(({ isAsked }) => !isAsked);
  return (
    <>
      {answer.error && (
        <ErrorAlert title={t('policy.leftOver.failed')} error={answer.error} />
      )}
      {leftOvers
        .filter(({ isAsked }) => isAsked)
        .map(({ pipeline: replaces, text, tests }) => (
          <Notice key={replaces} severity="warning" gutterBottom>
            {t('policy.leftOver.asked', { name: replaces })}{' '}
            {!text && t('policy.leftOver.unread')}{' '}
            {editRefusal && <RefText text={editRefusal} />}
            {mayEdit && (
              <div>
                <Button
                  color="primary"
                  disabled={isBusy || !text}
                  onClick={() => answer.mutate({ text, tests, replaces })}
                >
                  {t('policy.leftOver.use')}
                </Button>
                <Button
                  disabled={isBusy}
                  onClick={() => answer.mutate({ text: '', tests: '' })}
                >
                  {t('policy.leftOver.refuse')}
                </Button>
              </div>
            )}
          </Notice>
        ))}
      {others.length > 0 && (
        <Notice severity="info" gutterBottom>
          {t('policy.leftOver.named', {
            names: others.map(one => `${one.pipeline}.rego`).join(', '),
          })}
        </Notice>
      )}
    </>
  );
};
