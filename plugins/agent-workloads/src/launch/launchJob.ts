import type {
  Batch,
  PipelineView,
  ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type CopiedRun,
  copyDefaults,
  splitMaskedValues,
} from './copyDefaults';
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
  if (earlier && !earlier.external) return copyRun(earlier, params, pipeline);
  // The spec of an outside run is only the backend's record of it, so a launch takes nothing from there.
  return launch(params, earlier?.copy?.parameters);
}

function launch(
  params: URLSearchParams,
  values: LaunchForm['parameters'] = {},
): LaunchJob {
  return {
    kind: 'launch',
    initial: withValues(getInitialForm(params), values),
  };
}

function copyRun(
  run: CopiedRun,
  params: URLSearchParams,
  pipeline: PipelineView | undefined,
): LaunchJob {
  const origin = { ...run, spec: withoutDefaultRules(run.spec, pipeline) };
  const { kept, lost } = copyDefaults(origin, pipeline);
  const copied = splitMaskedValues(origin);
  return {
    kind: 'copyRun',
    initial: withValues(getInitialForm(params, copied), kept),
    origin,
    stored: origin.spec,
    lost: { ...lost, ...copied.masked },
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
