import { useEffect, useMemo, useState } from 'react';
import {
  ownParameters,
  type PipelineView,
  type RunAgainRequest,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useFreshPipelines } from '../shared/hooks/usePipelines';
import { getNextSpec } from './controls';
import {
  EMPTY_FORM,
  type LaunchForm,
  toLaunchRequest,
} from '../launch/launchForm';
import {
  getLaunchProblems,
  type LaunchProblems,
} from '../launch/getLaunchProblems';
import { getInitialForm } from '../launch/initialForm';
import { toPipelineKey } from '../shared/hooks/useLinks';
import { FieldAccordion } from '../form/FieldAccordion';
import { ParameterFields, TaskFields } from '../launch/LaunchFields';
import { formatProblem } from '../form/formatProblem';
import {
  ParameterChanges,
  type ParameterChange,
} from '../gate/context/ParameterChanges';
import { listDroppedParameters } from '../launch/listDroppedValues';
import { hasHiddenCharacters } from '../shared/format/hiddenCharacters';
import { isEqual } from '../shared/isEqual';
import { isJob } from '../shared/isJob';
import { JobValues } from './JobValues';
import {
  askForNewParameters,
  getRepeatedValues,
  toNextParameters,
} from './nextParameters';
import { useText } from '../shared/hooks/useText';

/** What the user changed. */
export type ChangedInputs = {
  changes?: RunAgainRequest['changes'];
  isInvalid?: boolean;
  /** True if only a new launch can help. */
  isRefused?: boolean;
};

/** What the dialog opened with. */
type Start = {
  form: LaunchForm;
  /** The parameters that somebody has set. */
  chosen: LaunchForm['parameters'];
  changes: readonly ParameterChange[];
};

/** The inputs of the next attempt, filled in with those of the last one, and where the pipeline differs from them. A job's can't be changed. */
export const RunInputs = (props: {
  workload: WorkloadDetail;
  /** Whether the user has tried to submit the form. */
  wasSubmitted: boolean;
  onChange(inputs: ChangedInputs): void;
}) => {
  const { workload, wasSubmitted, onChange } = props;
  const t = useText();
  const [start] = useState(() => getStart(workload));
  const [open, setOpen] = useState<boolean>();
  const [form, setForm] = useState(start.form);
  const { cluster, namespace } = workload;
  const key = toPipelineKey({ cluster, namespace, ...workload.pipeline });
  const listed = useFreshPipelines({
    cluster,
    namespace,
    name: workload.pipeline.name,
  }).data?.items.find(each => toPipelineKey(each) === key);
  const pipeline = useMemo(
    () => listed && askForNewParameters(listed, start),
    [listed, start],
  );
  const keepsValues = isJob(workload);
  const inputs = useMemo((): ChangedInputs => {
    if (keepsValues) return { isRefused: mustChange(listed, start) };
    return pipeline ? toChangedInputs(pipeline, start, form) : {};
  }, [keepsValues, listed, pipeline, start, form]);
  useEffect(() => onChange(inputs), [onChange, inputs]);
  const dropped = (
    pipeline ? listDroppedParameters(pipeline, start.chosen) : []
  ).map(([name, lastValue]): ParameterChange => ({
    name,
    lastValue,
    effect: 'dropped',
  }));
  const notice = (
    <ParameterChanges
      title={t(
        keepsValues ? 'control.job.changes' : 'gate.parameterChange.runAgain',
      )}
      changes={[...dropped, ...start.changes]}
    />
  );
  if (keepsValues)
    return (
      <>
        {notice}
        <JobValues workload={workload} isRefused={Boolean(inputs.isRefused)} />
      </>
    );
  if (!pipeline) return notice;
  const problems = wasSubmitted
    ? getLaunchProblems(pipeline, form, start.form.parameters)
    : {};
  // Another target is another workload, with another owner to approve it.
  const names = ownParameters(pipeline)
    .map(({ name }) => name)
    .filter(name => name !== pipeline.targetParameter);
  const fieldProps = {
    pipeline,
    form,
    getProblem: (field: string) => formatProblem(t, problems[field]),
    onChange: (change: Partial<LaunchForm>) => setForm({ ...form, ...change }),
  };
  return (
    <>
      {notice}
      <FieldAccordion
        title={t('control.inputs')}
        help={t('control.inputsHelp')}
        open={
          (open ??
            (mustChange(pipeline, start) ||
              Object.values(start.chosen).some(hasHiddenCharacters) ||
              start.changes.some(({ effect }) => effect === 'added'))) ||
          hasProblems(problems)
        }
        onToggle={setOpen}
      >
        <TaskFields {...fieldProps} />
        <ParameterFields {...fieldProps} names={names} />
      </FieldAccordion>
    </>
  );
};

/** Without the other fields of a launch, because nobody could correct them here. */
function getStart(workload: WorkloadDetail): Start {
  const {
    objective,
    targetUrls,
    parameters: chosen,
  } = getInitialForm(new URLSearchParams(), { spec: getNextSpec(workload) });
  const changes = workload.controls?.parameterChanges ?? [];
  const parameters = { ...getRepeatedValues(changes), ...chosen };
  return {
    form: { ...EMPTY_FORM, objective, targetUrls, parameters },
    chosen,
    changes,
  };
}

/** Sends only what differs, because a change hides later edits of that field in the resource. */
function toChangedInputs(
  pipeline: PipelineView,
  start: Start,
  form: LaunchForm,
): ChangedInputs {
  const before = toLaunchRequest(pipeline, start.form);
  const {
    objective,
    targetUrls,
    parameters: entered = {},
  } = toLaunchRequest(pipeline, form);
  const parameters = toNextParameters(pipeline, start.changes, entered);
  if (form === start.form && !mustChange(pipeline, start)) return {};
  return {
    changes: {
      ...(objective !== before.objective && { objective }),
      ...(!isEqual(targetUrls, before.targetUrls) && { targetUrls }),
      ...(!isEqual(parameters, start.chosen) && { parameters }),
    },
    isInvalid: hasProblems(
      getLaunchProblems(pipeline, form, start.form.parameters),
    ),
  };
}

/** True if the backend would refuse the last attempt's inputs. */
function mustChange(
  pipeline: PipelineView | undefined,
  { chosen, changes }: Start,
): boolean {
  if (changes.some(({ problem }) => problem)) return true;
  if (!pipeline) return false;
  return (
    listDroppedParameters(pipeline, chosen).length > 0 ||
    ownParameters(pipeline).some(
      ({ name, required }) =>
        required &&
        changes.some(each => each.name === name && each.effect === 'added'),
    )
  );
}

function hasProblems(problems: LaunchProblems): boolean {
  return Object.keys(problems).length > 0;
}
