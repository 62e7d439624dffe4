import Typography from '@material-ui/core/Typography';
import {
  type AttemptView,
  isFinalPhase,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { CommandSnippet } from '../shared/components/CommandSnippet';
import { RefText } from '../shared/components/RefText';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';
import { getShownState } from '../shared/theme/tone';
import { useCopyLink } from './useCopyLink';

/** Kubernetes allows no other names or label values, and neither a shell nor the CLI interprets these. */
const PLAIN_WORD = /^[a-z0-9][-.\w]*$/i;

/** How to retry an outside run in Argo, and why a job that can't run again can't be launched from here either. */
export const RunAgainSection = (props: {
  workload: WorkloadDetail;
  view: AttemptView;
}) => {
  const { workload, view } = props;
  const { cluster, namespace, external } = workload;
  const t = useText();
  const { refusal } = useCopyLink(workload, view.attempt);
  if ((!external && workload.controls) || !isFinalPhase(view.phase))
    return null;
  const { workflowName, workflowDeleted, instanceID } = external ?? {};
  const hasFailed = external && hasFailedByItself(workload, view);
  const hasCommand =
    hasFailed &&
    !workflowDeleted &&
    ['Failed', 'Error'].includes(workload.argoPhase ?? '') &&
    [workflowName, namespace, instanceID].every(
      word => !word || PLAIN_WORD.test(word),
    );
  const instanceFlag = instanceID ? ` --instanceid ${instanceID}` : '';
  const texts = [
    refusal && t('control.outside.refused', { reason: refusal }),
    hasFailed && workflowDeleted && t('control.outside.deleted'),
    hasCommand && t('control.outside.retry', { cluster }),
  ].flatMap(text => text || []);
  if (texts.length === 0) return null;
  return (
    <Section title={t('control.outside.title')}>
      <div style={{ display: 'grid', gap: 8, overflowWrap: 'anywhere' }}>
        {texts.map(text => (
          <Typography key={text} variant="body2">
            <RefText text={text} />
          </Typography>
        ))}
      </div>
      {hasCommand && (
        <CommandSnippet
          commands={[
            `argo retry ${workflowName} -n ${namespace}${instanceFlag}`,
          ]}
        />
      )}
    </Section>
  );
};

/** A plain `argo retry` doesn't open a gate again, and can undo a rejection, so the page doesn't suggest it then. */
function hasFailedByItself(
  workload: WorkloadDetail,
  { attempt, nodes }: AttemptView,
): boolean {
  return (
    attempt === workload.attempt &&
    getShownState(workload) === 'Failed' &&
    !workload.gateHistory.some(({ state }) =>
      ['Rejected', 'Expired'].includes(state),
    ) &&
    !nodes.some(({ suspend, phase }) => suspend?.isGate && phase === 'Failed')
  );
}
