import type {
  Batch,
  PipelineView,
  ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isJob } from '../shared/isJob';
import { type CopiedRun, copyDefaults } from './copyDefaults';
import { batchToForm, getInitialForm, scheduleToForm } from './initialForm';
import type { LaunchForm } from './launchForm';
import { withoutDefaultRules } from './withoutDefaultRules';

/** What the form was opened for. Without any of these, it is a new launch. */
export type LaunchSource = {
  /** The run whose values fill in the form. */
  earlier?: CopiedRun;
  /** The schedule whose workload is edited. */
  schedule?: ScheduleView;
  /** The batch whose change and components fill in the form. */
  batch?: Batch;
};

/** What differs between the four jobs of the form. */
export type LaunchJob = {
  kind: 'launch' | 'copyRun' | 'editSchedule' | 'copyBatch';
  initial: LaunchForm;
  /** The run or schedule whose settings carry over, also those without a field. */
  origin?: Pick<ScheduleView, 'cluster' | 'namespace' | 'spec'>;
  /** The original's settings, so that the form can name those that it drops. */
  stored?: ScheduleView['spec'];
  /** The original's parameters that the form can't take over. */
  lost?: LaunchForm['parameters'];
};

export function getLaunchJob(
  { earlier, schedule, batch }: LaunchSource,
  params: URLSearchParams,
  pipeline: PipelineView | undefined,
): LaunchJob {
  if (schedule) return editSchedule(schedule);
  if (batch) return copyBatch(batch, params, pipeline);
  if (!earlier) return { kind: 'launch', initial: getInitialForm(params) };
  return (isJob(earlier) ? copyJob : copyRun)(earlier, params, pipeline);
}

/** The backend says which values a launch can take over, so none comes from the spec. */
function copyJob(
  run: CopiedRun,
  params: URLSearchParams,
  pipeline: PipelineView | undefined,
): LaunchJob {
  // The spec of an outside run is only the backend's record of it.
  const stored = run.external
    ? undefined
    : { ...withoutDefaultRules(run.spec, pipeline), orchestration: {} };
  const form = getInitialForm(params, stored && { spec: stored });
  return {
    kind: 'copyRun',
    initial: withValues(form, run.copy?.parameters ?? {}),
    stored,
  };
}

function copyRun(
  run: CopiedRun,
  params: URLSearchParams,
  pipeline: PipelineView | undefined,
): LaunchJob {
  const origin = { ...run, spec: withoutDefaultRules(run.spec, pipeline) };
  const { kept, lost } = copyDefaults(origin, pipeline);
  return {
    kind: 'copyRun',
    initial: withValues(getInitialForm(params, origin), kept),
    origin,
    stored: origin.spec,
    lost,
  };
}

function editSchedule(schedule: ScheduleView): LaunchJob {
  return {
    kind: 'editSchedule',
    initial: scheduleToForm(schedule),
    origin: schedule,
    stored: schedule.spec,
  };
}

function copyBatch(
  batch: Batch,
  params: URLSearchParams,
  pipeline: PipelineView | undefined,
): LaunchJob {
  return {
    kind: 'copyBatch',
    initial: batchToForm(batch, params, pipeline),
    stored: batch.launch,
  };
}

/** The form's own parameters win. */
function withValues(
  form: LaunchForm,
  values: LaunchForm['parameters'],
): LaunchForm {
  return { ...form, parameters: { ...values, ...form.parameters } };
}
