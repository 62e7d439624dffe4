import { useState } from 'react';
import {
  ownParameters,
  type RunAgainRequest,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { usePipelines } from '../shared/hooks/usePipelines';
import { toRunAgainChanges, getNextSpec } from './controls';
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
import { useText } from '../shared/hooks/useText';

/** What the user changed. */
export type ChangedInputs = {
  changes?: RunAgainRequest['changes'];
  isInvalid?: boolean;
};

/** The inputs of the next attempt, filled in with those of the last one. Calls `onChange` only if the user changes some. */
export const RunInputs = (props: {
  workload: WorkloadDetail;
  /** Whether the user has tried to submit the form. */
  wasSubmitted: boolean;
  onChange(inputs: ChangedInputs): void;
}) => {
  const { workload, wasSubmitted, onChange } = props;
  const t = useText();
  const [open, setOpen] = useState(false);
  // Without the other fields of a launch, because nobody could correct them here.
  const [initial] = useState(() => {
    const { objective, targetUrls, parameters } = getInitialForm(
      new URLSearchParams(),
      { spec: getNextSpec(workload) },
    );
    return { ...EMPTY_FORM, objective, targetUrls, parameters };
  });
  const [form, setForm] = useState(initial);
  const { cluster, namespace } = workload;
  const key = toPipelineKey({ cluster, namespace, ...workload.pipeline });
  const pipeline = usePipelines().data?.items.find(
    each => toPipelineKey(each) === key,
  );
  if (!pipeline) return null;
  const validate = (typed: LaunchForm) =>
    getLaunchProblems(pipeline, typed, initial.parameters);
  const problems = wasSubmitted ? validate(form) : {};
  const hasProblems = (found: LaunchProblems) => Object.keys(found).length > 0;
  // Another target is another workload, with another owner to approve it.
  const names = ownParameters(pipeline)
    .map(({ name }) => name)
    .filter(name => name !== pipeline.targetParameter);
  const fieldProps = {
    pipeline,
    form,
    getProblem: (field: string) => formatProblem(t, problems[field]),
    onChange(change: Partial<typeof form>) {
      const next = { ...form, ...change };
      setForm(next);
      onChange({
        changes: toRunAgainChanges(toLaunchRequest(pipeline, next)),
        isInvalid: hasProblems(validate(next)),
      });
    },
  };
  return (
    <FieldAccordion
      title={t('control.inputs')}
      help={t('control.inputsHelp')}
      open={open || hasProblems(problems)}
      onToggle={setOpen}
    >
      <TaskFields {...fieldProps} />
      <ParameterFields {...fieldProps} names={names} />
    </FieldAccordion>
  );
};
