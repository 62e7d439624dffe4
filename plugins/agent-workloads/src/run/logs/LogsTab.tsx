import { useState } from 'react';
import type {
  AttemptView,
  NodeView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../../shared/components/Await';
import { Choice } from '../../shared/components/Choice';
import type { AttemptProps } from '../AttemptProps';
import { LogPanel } from './LogPanel';
import { EmptyState } from '../../shared/components/EmptyState';
import { Section } from '../../shared/components/Section';
import { useText } from '../../shared/hooks/useText';
import { useSearchParam } from '../../shared/hooks/useSearchParam';
import { useAttempt } from '../../shared/hooks/useWorkload';
import { isAtWork, mainStep, stepsWithLogs } from './logSteps';

/** Argo runs these beside each step: `init` prepares its files, and `wait` stores its results. */
const CONTAINERS = ['main', 'init', 'wait'] as const;

/** The logs of an attempt's steps. */
export const LogsTab = ({ workload, attempt }: AttemptProps) => {
  const t = useText();
  return (
    <Await
      query={useAttempt(workload, attempt)}
      failed={t('workload.graph.failed')}
      skeleton={360}
    >
      {view => <Logs workload={workload} view={view} />}
    </Await>
  );
};

function Logs(props: { workload: WorkloadDetail; view: AttemptView }) {
  const { workload, view } = props;
  const t = useText();
  const [id, setId] = useSearchParam('node');
  const steps = stepsWithLogs(view.nodes);
  const [first, setFirst] = useState<string>();
  // Other steps start and fail, but the reader stays with this one.
  const main = steps.find(step => step.id === first) ?? mainStep(steps);
  if (main && main.id !== first) setFirst(main.id);
  const step = steps.find(each => each.id === id) ?? main;
  return step ? (
    <StepLog
      key={step.id}
      workload={workload}
      attempt={view.attempt}
      step={step}
      steps={steps}
      onStep={setId}
    />
  ) : (
    <EmptyState
      title={t('workload.logs.emptyTitle')}
      text={t('workload.logs.emptyText')}
    />
  );
}

function StepLog(props: {
  workload: WorkloadDetail;
  attempt: number;
  step: NodeView;
  steps: readonly NodeView[];
  onStep(id: string): void;
}) {
  const { workload, attempt, step, steps, onStep } = props;
  const t = useText();
  const [container, setContainer] = useState<string>('main');
  const [chosenTry, setTry] = useState<string>();
  const { tries = [] } = step;
  const last = tries.at(-1);
  const shown = tries.find(each => each.id === chosenTry) ?? last ?? step;
  const choices = (
    <>
      <Choice
        label={t('workload.logs.step')}
        value={step.id}
        options={steps.map(({ id, displayName, phase }) => ({
          value: id,
          label: `${displayName} (${t(`common.nodePhase.${phase}`)})`,
        }))}
        onChange={onStep}
      />
      {tries.length > 1 && (
        <Choice
          label={t('workload.logs.try')}
          value={shown.id}
          options={tries.map(({ id, phase }, index) => ({
            value: id,
            label: `${index + 1} (${t(`common.nodePhase.${phase}`)})`,
          }))}
          onChange={setTry}
        />
      )}
      <Choice
        label={t('workload.logs.container')}
        value={container}
        options={CONTAINERS.map(name => ({
          value: name,
          label: t(`workload.logs.containers.${name}`),
        }))}
        onChange={setContainer}
      />
    </>
  );
  return (
    <Section title={t('workload.logs.title', { step: step.displayName })} flush>
      <LogPanel
        key={`${shown.id}/${container}`}
        logRef={{ workload, attempt, nodeId: shown.id, container }}
        name={step.displayName}
        follow={isAtWork(shown)}
        choices={choices}
      />
    </Section>
  );
}
