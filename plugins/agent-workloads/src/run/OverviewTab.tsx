import { isFinalPhase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { OutcomeSection } from '../gate/outcome/OutcomeSection';
import { RunValues } from '../gate/context/RunValues';
import { Section } from '../shared/components/Section';
import { Await } from '../shared/components/Await';
import { AnswerSection } from './AnswerSection';
import { EmptyState } from '../shared/components/EmptyState';
import type { AttemptProps } from './AttemptProps';
import { OutputsSection } from './OutputsSection';
import { RunAgainSection } from './RunAgainSection';
import { hasFailureCard } from './failures/failedSteps';
import { FailureSection } from './failures/FailureSection';
import { OtherFailures } from './failures/OtherFailures';
import { StepsSection } from './steps/StepsSection';
import { getShownState } from '../shared/theme/tone';
import { useText } from '../shared/hooks/useText';
import { useAttempt, useWorkloadAtAttempt } from '../shared/hooks/useWorkload';

/** Why an attempt failed or what it produced, and its steps with details of the chosen one. */
export const OverviewTab = ({ workload, attempt }: AttemptProps) => {
  const t = useText();
  const query = useAttempt(workload, attempt);
  const record = useWorkloadAtAttempt(workload, attempt).data;
  // Argo waits at an approved gate while the backend runs actions.
  const isRunningActions = record?.gateHistory.some(
    ({ state, nodeId }) =>
      state === 'Approved' &&
      query.data?.nodes.some(
        ({ id, finishedAt }) => id === nodeId && !finishedAt,
      ),
  );
  const isCompleted = query.data?.phase === 'Completed';
  const hasCard = record !== undefined && hasFailureCard(record);
  const failure = record && (query.data || query.error) && (
    <FailureSection workload={workload} record={record} view={query.data} />
  );
  const runAgain = workload.external && (
    <RunAgainSection workload={workload} attempt={attempt} />
  );
  return (
    <>
      {!isCompleted && failure}
      {!isCompleted && runAgain}
      {query.data && !hasCard && (
        <OtherFailures workload={workload} view={query.data} />
      )}
      {record?.phase === 'Completed' &&
        getShownState(record) !== 'NothingFound' && (
          <AnswerSection workload={workload} attempt={attempt} />
        )}
      {record && (isFinalPhase(record.phase) || isRunningActions) && (
        <OutcomeSection workload={record} />
      )}
      <OutputsSection workload={workload} attempt={attempt} />
      {isCompleted && failure}
      <Await
        query={query}
        errorTitle={t('workload.graph.failed')}
        skeleton={340}
      >
        {view =>
          view.nodes.length > 0 ? (
            <StepsSection key={attempt} workload={workload} view={view} />
          ) : (
            !hasCard && (
              <EmptyState
                title={t('workload.graph.empty')}
                text={view.message ?? t('workload.graph.emptyText')}
              />
            )
          )
        }
      </Await>
      <RunValues attempt={query.data} spec={record?.spec} frame={Section} />
      {isCompleted && runAgain}
    </>
  );
};
