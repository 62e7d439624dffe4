import { useState } from 'react';
import {
  ownParameters,
  type RunAgainRequest,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { usePipelines } from '../shared/hooks/usePipelines';
import { changesOf, nextSpec } from './controls';
import {
  EMPTY_FORM,
  type LaunchForm,
  toLaunchRequest,
} from '../launch/launchForm';
import { launchProblems, type LaunchProblems } from '../launch/launchProblems';
import { startOf } from '../launch/launchStart';
import { pipelineKey } from '../shared/hooks/useLinks';
import { FoldedPart } from '../form/FoldedPart';
import { ParameterFields, TaskFields } from '../launch/LaunchFields';
import { formatProblem } from '../form/formatProblem';
import { useText } from '../shared/hooks/useText';

/** What the user changed. */
export type ChangedInputs = {
  changes?: RunAgainRequest['changes'];
  isWrong?: boolean;
};

/** The inputs of the next attempt, filled in with those of the last one. Calls `onChange` only if the user changes some. */
export const RunInputs = (props: {
  workload: WorkloadDetail;
  /** Whether the user tried to go on. */
  isTried: boolean;
  onChange(inputs: ChangedInputs): void;
}) => {
  const { workload, isTried, onChange } = props;
  const t = useText();
  const [open, setOpen] = useState(false);
  // Without the other fields of a launch, because nobody could correct them here.
  const [given] = useState(() => {
    const { objective, targetUrls, parameters } = startOf(
      new URLSearchParams(),
      { spec: nextSpec(workload) },
    );
    return { ...EMPTY_FORM, objective, targetUrls, parameters };
  });
  const [form, setForm] = useState(given);
  const { cluster, namespace } = workload;
  const key = pipelineKey({ cluster, namespace, ...workload.pipeline });
  const pipeline = usePipelines().data?.items.find(
    each => pipelineKey(each) === key,
  );
  if (!pipeline) return null;
  const problemsOf = (typed: LaunchForm) =>
    launchProblems(pipeline, typed, given.parameters);
  const problems = isTried ? problemsOf(form) : {};
  const hasProblems = (found: LaunchProblems) => Object.keys(found).length > 0;
  // Another target is another workload, with another owner to approve it.
  const names = ownParameters(pipeline)
    .map(({ name }) => name)
    .filter(name => name !== pipeline.targetParameter);
  const part = {
    pipeline,
    form,
    getProblem: (field: string) => formatProblem(t, problems[field]),
    onChange(change: Partial<typeof form>) {
      const next = { ...form, ...change };
      setForm(next);
      onChange({
        changes: changesOf(toLaunchRequest(pipeline, next)),
        isWrong: hasProblems(problemsOf(next)),
      });
    },
  };
  return (
    <FoldedPart
      title={t('control.inputs')}
      help={t('control.inputsHelp')}
      open={open || hasProblems(problems)}
      onToggle={setOpen}
    >
      <TaskFields {...part} />
      <ParameterFields {...part} names={names} />
    </FoldedPart>
  );
};
