import { useState } from 'react';
import Button from '@material-ui/core/Button';
import Typography from '@material-ui/core/Typography';
import type {
  AttemptView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonLink } from '../../shared/components/ButtonLink';
import { CompactSelect } from '../../shared/components/CompactSelect';
import { Section } from '../../shared/components/Section';
import { getStepTitle } from '../../shared/format/stepTitle';
import { useLinks } from '../../shared/hooks/useLinks';
import { useText } from '../../shared/hooks/useText';
import { isRetrySuggested } from '../controls';
import { listContainers } from '../logs/logSteps';
import { LogTail } from '../logs/LogTail';
import { RetryDialog } from '../RetryDialog';
import { useSelection } from '../useAttemptParams';
import { listShownFailures } from './failedSteps';

/** A failed step with the end of its log: one that ended the run, or that a completed run tolerated. */
export const FailureSection = (props: {
  workload: WorkloadDetail;
  view: AttemptView;
}) => {
  const { workload, view } = props;
  const { attempt } = view;
  const t = useText();
  const links = useLinks();
  const [selected, select] = useSelection('node', attempt);
  const [isRetrying, setRetrying] = useState(false);
  const steps = listShownFailures(view);
  const step = steps.find(({ id }) => id === selected) ?? steps[0];
  const hasLog = step?.type === 'Pod';
  // The page shows the message of a failed run above this.
  const isMessageNew = step?.message && !view.message?.includes(step.message);
  if (!step || (!hasLog && !isMessageNew && steps.length === 1)) return null;
  const [container] = listContainers(step, view.nodes);
  return (
    <Section
      title={t('workload.failure.title', { step: getStepTitle(step) })}
      aside={
        <>
          {attempt === workload.attempt && isRetrySuggested(workload) && (
            <Button
              size="small"
              color="primary"
              onClick={() => setRetrying(true)}
            >
              {t('control.retry')}
            </Button>
          )}
          {hasLog && (
            <ButtonLink
              to={links.workload(workload, 'logs', { node: step.id, attempt })}
              size="small"
              color="primary"
            >
              {t('workload.logs.open')}
            </ButtonLink>
          )}
        </>
      }
    >
      {steps.length > 1 && (
        <CompactSelect
          label={t('workload.failure.select', { count: steps.length })}
          value={step.id}
          options={steps.map(each => ({
            value: each.id,
            label: getStepTitle(each),
          }))}
          onChange={select}
        />
      )}
      {isMessageNew && (
        <Typography
          variant="body2"
          style={{ marginTop: 8, overflowWrap: 'anywhere' }}
        >
          {step.message}
        </Typography>
      )}
      {hasLog && (
        <LogTail
          logRef={{ workload, attempt, nodeId: step.id, container }}
          message={step.message}
          fitsScreen
        />
      )}
      {isRetrying && (
        <RetryDialog workload={workload} onClose={() => setRetrying(false)} />
      )}
    </Section>
  );
};
