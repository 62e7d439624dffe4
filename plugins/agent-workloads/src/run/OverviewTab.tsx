import { isFinalPhase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { RunValues } from '../gate/context/RunValues';
import { Await } from '../shared/components/Await';
import { EmptyState } from '../shared/components/EmptyState';
import { Notice } from '../shared/components/Notice';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';
import { useAttempt, useWorkloadAtAttempt } from '../shared/hooks/useWorkload';
import type { AttemptProps } from './AttemptProps';
import { OtherFailures } from './failures/OtherFailures';
import { OutputsSection } from './OutputsSection';
import { RunAgainSection } from './RunAgainSection';
import { StepsSection } from './steps/StepsSection';

/** The steps of an attempt with the selected step's log, its outputs and its values. */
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
  const outputs = record &&
    (isFinalPhase(record.phase) || isRunningActions) && (
      <OutputsSection record={record} workload={workload} attempt={attempt} />
    );
  // The reason for a failure matters more than what came out.
  const hasFailed = record?.phase === 'Failed';
  return (
    <>
      {query.data?.detailsLost && (
        <Notice severity="info" title={t('workload.graph.lost')} gutterBottom>
          {t('workload.graph.lostText')}
        </Notice>
      )}
      {record && query.data && (
        <OtherFailures workload={workload} record={record} view={query.data} />
      )}
      {!hasFailed && outputs}
      <Await
        query={query}
        errorTitle={t('workload.graph.failed')}
        skeleton={340}
      >
        {view =>
          view.nodes.length > 0 ? (
            <StepsSection key={attempt} workload={workload} view={view} />
          ) : (
            !hasFailed &&
            !view.detailsLost && (
              <EmptyState
                title={t('workload.graph.empty')}
                text={view.message ?? t('workload.graph.emptyText')}
              />
            )
          )
        }
      </Await>
      {hasFailed && outputs}
      {workload.external && (
        <RunAgainSection workload={workload} attempt={attempt} />
      )}
      <RunValues
        attempt={query.data}
        spec={record?.spec}
        run={workload}
        frame={Section}
      />
    </>
  );
};
