import { useState } from 'react';
import { useSearchParams } from 'react-router-dom';
import type {
  AttemptView,
  NodeView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../../shared/components/Await';
import { CompactSelect } from '../../shared/components/CompactSelect';
import type { AttemptProps } from '../AttemptProps';
import { LogPanel } from './LogPanel';
import { EmptyState } from '../../shared/components/EmptyState';
import { Section } from '../../shared/components/Section';
import { type Text, useText } from '../../shared/hooks/useText';
import { useSearchParam } from '../../shared/hooks/useSearchParam';
import { useAttempt } from '../../shared/hooks/useWorkload';
import {
  isStepActive,
  findDefaultStep,
  listContainers,
  listStepsWithLogs,
} from './logSteps';
import { getStepTitle } from '../../shared/format/stepTitle';

/** Argo runs these beside each step: `init` prepares its files, and `wait` stores its results. */
const ARGO_CONTAINERS = ['init', 'wait'] as const;

type QueryChanges = Record<string, string | undefined>;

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
  const [id] = useSearchParam('node');
  const steps = listStepsWithLogs(view.nodes);
  const [first, setFirst] = useState<string>();
  // Other steps start and fail, but the reader stays with this one. A cached view may lack the newest steps.
  const main = steps.find(step => step.id === first) ?? findDefaultStep(view);
  if (isFresh && main && main.id !== first) setFirst(main.id);
  const step = steps.find(each => each.id === id) ?? main;
  return step ? (
    <StepLog
      key={step.id}
      workload={workload}
      attempt={view.attempt}
      step={step}
      steps={steps}
      containers={[...listContainers(step, view.nodes), ...ARGO_CONTAINERS]}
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
  /** The first is the default. */
  containers: readonly string[];
}) {
  const { workload, attempt, step, steps, containers } = props;
  const t = useText();
  const [params, setParams] = useSearchParams();
  // After a switch to another attempt, the URL still describes the earlier log.
  const own = params.get('node') === step.id ? params : undefined;
  const container =
    containers.find(name => name === own?.get('container')) ??
    containers[0] ??
    'main';
  const chosenTry = own?.get('try') ?? undefined;
  const line = own?.get('line') ?? '';
  const { tries = [] } = step;
  const last = tries.at(-1);
  const shown = tries.find(each => each.id === chosenTry) ?? last ?? step;
  const toParam = (name: string) => (name === containers[0] ? undefined : name);
  const choose = (changes: QueryChanges) =>
    setParams(
      changeQuery(params, {
        attempt: String(attempt),
        node: step.id,
        try: chosenTry,
        container: toParam(container),
        ...changes,
      }),
      { replace: true },
    );
  // It names the attempt and the try, so that it leads to the same line after a retry.
  const lineQuery = changeQuery(params, {
    attempt: String(attempt),
    node: step.id,
    try: last && shown.id,
    container: toParam(container),
  });
  const title = t('workload.logs.title', { step: getStepTitle(step) });
  const choices = (
    <>
      <CompactSelect
        label={t('workload.logs.step')}
        value={step.id}
        options={steps.map(({ id, phase, ...each }) => ({
          value: id,
          label: `${getStepTitle(each)} (${t(`common.nodePhase.${phase}`)})`,
        }))}
        onChange={node =>
          choose({ node, try: undefined, container: undefined })
        }
      />
      {tries.length > 1 && (
        <CompactSelect
          label={t('workload.logs.try')}
          value={shown.id}
          options={tries.map(({ id, phase }, index) => ({
            value: id,
            label: `${index + 1} (${t(`common.nodePhase.${phase}`)})`,
          }))}
          onChange={id => choose({ try: id })}
        />
      )}
      <CompactSelect
        label={t('workload.logs.container')}
        value={container}
        options={containers.map(name => ({
          value: name,
          label: formatContainer(t, name),
        }))}
        onChange={name => choose({ container: toParam(name) })}
      />
    </>
  );
  return (
    <Section title={title} flush>
      <LogPanel
        key={`${shown.id}/${container}`}
        logRef={{ workload, attempt, nodeId: shown.id, container }}
        name={step.displayName}
        label={title}
        linked={/^[1-9]\d{0,9}$/.test(line) ? Number(line) - 1 : undefined}
        lineUrl={`?${lineQuery}&line=`}
        follow={isStepActive(shown)}
        choices={choices}
      />
    </Section>
  );
}

function formatContainer(t: Text, name: string): string {
  const known = (['main', ...ARGO_CONTAINERS] as const).find(
    each => each === name,
  );
  return known ? t(`workload.logs.containers.${known}`) : name;
}

/** The query of a log, without a line. */
function changeQuery(
  params: URLSearchParams,
  changes: QueryChanges,
): URLSearchParams {
  const next = new URLSearchParams(params);
  next.delete('line');
  for (const [name, value] of Object.entries(changes)) {
    if (value === undefined) next.delete(name);
    else next.set(name, value);
  }
  return next;
}
