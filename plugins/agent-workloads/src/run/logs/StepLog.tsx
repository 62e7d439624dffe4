import { useSearchParams } from 'react-router-dom';
import type {
  AttemptView,
  NodeView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { CompactSelect } from '../../shared/components/CompactSelect';
import { getStepTitle } from '../../shared/format/stepTitle';
import { type Text, useText } from '../../shared/hooks/useText';
import { getStepState } from '../../shared/theme/tone';
import { buildLogUrl } from './buildLogUrl';
import { LogPanel, type LogSearchProps } from './LogPanel';
import { ARGO_CONTAINERS, isStepActive, listContainers } from './logSteps';

type QueryChanges = Record<string, string | undefined>;

/** The log of a step, with a choice of its tries and containers. The URL has that choice. */
export function StepLog(
  props: LogSearchProps & {
    workload: WorkloadDetail;
    view: AttemptView;
    step: NodeView;
  },
) {
  const { workload, view, step, ...search } = props;
  const { attempt } = view;
  const containers = listContainers(step, view.nodes);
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
  const logSystemUrl = buildLogUrl(
    workload,
    {
      workflow: view.workflowName,
      pod: 'podName' in shown ? shown.podName : step.pod?.name,
      container,
      startedAt: shown.startedAt,
      finishedAt: shown.finishedAt,
    },
    Date.now(),
  );
  const choices = (
    <>
      {tries.length > 1 && (
        <CompactSelect
          label={t('workload.logs.try')}
          value={shown.id}
          options={tries.map((each, index) => ({
            value: each.id,
            label: `${index + 1} (${t(getStepState(each).text)})`,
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
    <LogPanel
      key={`${shown.id}/${container}`}
      logRef={{ workload, attempt, nodeId: shown.id, container }}
      name={step.displayName}
      label={title}
      linked={/^[1-9]\d{0,9}$/.test(line) ? Number(line) - 1 : undefined}
      lineUrl={`?${lineQuery}&line=`}
      follow={isStepActive(shown)}
      choices={choices}
      logSystemUrl={logSystemUrl}
      failure={
        ['Failed', 'Error'].includes(shown.phase) && !shown.stopped
          ? (shown.message ?? '')
          : undefined
      }
      {...search}
    />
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
