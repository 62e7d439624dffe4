import { useState } from 'react';
import type {
  AttemptView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../../shared/components/Await';
import { CompactSelect } from '../../shared/components/CompactSelect';
import type { AttemptProps } from '../AttemptProps';
import { useSelection } from '../useAttemptParams';
import { StepLog } from './StepLog';
import { EmptyState } from '../../shared/components/EmptyState';
import { Section } from '../../shared/components/Section';
import { useText } from '../../shared/hooks/useText';
import { useAttempt } from '../../shared/hooks/useWorkload';
import { findDefaultStep, listStepsWithLogs } from './logSteps';
import { getStepTitle } from '../../shared/format/stepTitle';

/** The logs of an attempt's steps. */
export const LogsTab = ({ workload, attempt }: AttemptProps) => {
  const t = useText();
  const query = useAttempt(workload, attempt);
  return (
    <Await query={query} errorTitle={t('workload.graph.failed')} skeleton={360}>
      {view => (
        <Logs
          workload={workload}
          view={view}
          isFresh={query.isFetchedAfterMount}
        />
      )}
    </Await>
  );
};

function Logs(props: {
  workload: WorkloadDetail;
  view: AttemptView;
  isFresh?: boolean;
}) {
  const { workload, view, isFresh } = props;
  const t = useText();
  const [id, select] = useSelection('node', view.attempt);
  const steps = listStepsWithLogs(view.nodes);
  const [first, setFirst] = useState<string>();
  // Other steps start and fail, but the reader stays with this one. A cached view may lack the newest steps.
  const main = steps.find(step => step.id === first) ?? findDefaultStep(view);
  if (isFresh && main && main.id !== first) setFirst(main.id);
  const step = steps.find(each => each.id === id) ?? main;
  return step ? (
    <Section
      title={t('workload.logs.title', { step: getStepTitle(step) })}
      flush
    >
      <StepLog key={step.id} workload={workload} view={view} step={step}>
        <CompactSelect
          label={t('workload.logs.step')}
          value={step.id}
          options={steps.map(each => ({
            value: each.id,
            label: `${getStepTitle(each)} (${t(
              `common.nodePhase.${each.phase}`,
            )})`,
          }))}
          onChange={select}
        />
      </StepLog>
    </Section>
  ) : (
    <EmptyState
      title={t('workload.logs.emptyTitle')}
      text={t('workload.logs.emptyText')}
    />
  );
}
