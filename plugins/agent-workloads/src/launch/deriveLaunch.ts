import type {
  ApprovalRules,
  LaunchRequest,
  PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getRepeatProblems, type TimingForm } from '../schedules/timingForm';
import type { Text } from '../shared/hooks/useText';
import type { DroppedValue } from './DroppedValues';
import { getLaunchProblems, type LaunchProblems } from './getLaunchProblems';
import {
  getHiddenTerms,
  withHiddenFields,
  withPreselected,
} from './initialForm';
import { type LaunchForm, toLaunchRequest } from './launchForm';
import type { LaunchJob } from './launchJob';
import { listDroppedValues } from './listDroppedValues';
import { getTargets, MAX_TARGETS, toTargetForm, withTargets } from './targets';
import type { LaunchInput } from './useLaunchDraft';

/** The API's limit for the parameters of a launch. */
const MAX_VALUES = 64;

type Options = {
  job: LaunchJob;
  input: LaunchInput;
  pipeline: PipelineView | undefined;
  /** The pipeline, without the defaults that a copy mustn't fall back on. */
  shownPipeline: PipelineView | undefined;
  /** Who can own the run. The first one is the default. */
  owners: readonly string[];
};

/** What the form shows and sends. */
export type DerivedLaunch = {
  form: LaunchForm;
  targets: string[];
  isBatch: boolean;
  /** Undefined if the workload is launched once. */
  repeat?: TimingForm;
  problems: LaunchProblems;
  targetProblem?: { key: 'missing' } | { key: 'tooMany'; max: number };
  /** Set if more parameters have a value than a launch takes. */
  valuesProblem?: string;
  /** Undefined while the form is invalid. */
  request?: LaunchRequest;
  dropped: DroppedValue[];
  /** The original's approval settings that have no field. */
  hiddenTerms: ApprovalRules;
  /** A copy or a schedule has rules that replace the pipeline's. */
  hasOwnRules: boolean;
};

export function deriveLaunch(t: Text, options: Options): DerivedLaunch {
  const { job, input, pipeline, shownPipeline } = options;
  const targets = getTargets(pipeline, input.typed);
  const isBatch = targets.length > 1;
  const repeat = isBatch ? undefined : input.repeat;
  const form = fillForm(
    options,
    isBatch || (job.kind === 'copyBatch' && !repeat),
  );
  const origin = pipeline?.connected ? undefined : job.origin;
  // The approvers of an earlier run don't apply to another component.
  const source =
    pipeline?.targetParameter || input.usesPipelineRules
      ? { ...origin, spec: { ...origin?.spec, approval: undefined } }
      : (origin ?? {});
  const request =
    pipeline && withHiddenFields(toLaunchRequest(pipeline, form), source);
  const problems = {
    ...(shownPipeline &&
      getLaunchProblems(shownPipeline, form, job.initial.parameters)),
    ...getRepeatProblems(repeat, form.name),
  };
  const targetProblem = getTargetProblem(options, targets.length);
  const total = Object.keys(request?.parameters ?? {}).length;
  const valuesProblem =
    total > MAX_VALUES
      ? t('launch.form.tooManyValues', {
          total: String(total),
          max: String(MAX_VALUES),
        })
      : undefined;
  const isValid =
    !targetProblem && !valuesProblem && Object.keys(problems).length === 0;
  const dropped = listDropped(t, options, form, request);
  if (isBatch && input.repeat)
    dropped.push([t('schedule.repeat.switch'), t('launch.form.yes')]);
  return {
    form,
    targets,
    isBatch,
    repeat,
    problems,
    targetProblem,
    valuesProblem,
    request: isValid ? request : undefined,
    dropped,
    hiddenTerms: getHiddenTerms(source),
    hasOwnRules: Boolean(origin && request && hasRules(request)),
  };
}

/** The input after the user has chosen another pipeline. Its parameters mean something else, even with the same names. The components stay. */
export function switchPipeline(
  { typed, cleared }: LaunchInput,
  from: PipelineView,
  to: PipelineView,
): Pick<LaunchInput, 'typed' | 'cleared'> {
  const targets = getTargets(from, typed);
  const { [from.targetParameter ?? '']: _, ...others } = typed.parameters;
  const losesTargets = targets.length > 0 && !to.targetParameter;
  return {
    cleared: { ...cleared, ...(losesTargets ? typed.parameters : others) },
    typed: withTargets(to, { ...typed, parameters: {} }, targets),
  };
}

function fillForm(
  { job, input: { typed }, pipeline, owners }: Options,
  createsBatch: boolean,
): LaunchForm {
  // A copy behaves as its original did.
  const filled =
    job.kind === 'launch' ? withPreselected(typed, pipeline) : typed;
  return {
    ...(pipeline?.targetParameter
      ? toTargetForm(pipeline, filled, createsBatch)
      : filled),
    owner: owners.includes(typed.owner) ? typed.owner : (owners[0] ?? ''),
  };
}

function getTargetProblem(
  { job, pipeline }: Options,
  count: number,
): DerivedLaunch['targetProblem'] {
  const max = job.kind === 'editSchedule' ? 1 : MAX_TARGETS;
  if (count > max) return { key: 'tooMany', max };
  return pipeline?.targetParameter && count === 0
    ? { key: 'missing' }
    : undefined;
}

function listDropped(
  t: Text,
  { job, input, pipeline }: Options,
  { owner }: LaunchForm,
  request: LaunchRequest | undefined,
): DroppedValue[] {
  const { typed, cleared, usesPipelineRules } = input;
  const lost = Object.entries({ ...job.lost, ...cleared }).filter(
    ([name]) => !Object.hasOwn(typed.parameters, name),
  );
  if (!pipeline || !request) return lost;
  return [
    ...lost,
    ...listDroppedValues(t, {
      pipeline,
      // A schedule's owner has its own notice.
      typed: job.kind === 'editSchedule' ? { ...typed, owner } : typed,
      request,
      stored: {
        ...job.stored,
        ...(usesPipelineRules && { approval: undefined }),
      },
      isCopiedRun: job.kind === 'copyRun',
    }),
  ];
}

function hasRules(request: LaunchRequest): boolean {
  const { approval, timeouts, opaPolicy, autoApproveThreshold } = request;
  return Boolean(approval ?? timeouts ?? opaPolicy ?? autoApproveThreshold);
}
