import type {
  AgentWorkloadSchedule,
  AgentWorkloadSpec,
  ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readPipelineApproval } from '../../core/domain/pipeline/floor';
import { FALLBACK_GATE_SECONDS } from '../../core/domain/pipeline/gateSeconds';
import { getTargetParameter } from '../../core/domain/pipeline/target';
import { computeEffectiveTerms } from '../../core/domain/workload/gates/terms';
import { applyLaunchDefaults } from '../../core/domain/workload/launch/launchDefaults';
import { applySpecDefaults } from '../../core/domain/workload/spec';
import {
  isWellFormed,
  resolveScheduledSpec,
  type ScheduledPipeline,
} from './resolveScheduledSpec';

type Difference = NonNullable<ScheduleView['differences']>[number];

const FIELDS: ReadonlyArray<Difference['field']> = [
  'mode',
  'approvers',
  'requiredApprovals',
  'mustInclude',
  'allowSelfApproval',
  'onTimeout',
  'escalateTo',
  'threshold',
  'opaPolicy',
  'gateSeconds',
  'runSeconds',
];

/** Compares a schedule's next run with one from an untouched launch form. A value that a floor overrules is no difference. */
export function listScheduleDifferences(
  schedule: AgentWorkloadSchedule,
  pipeline: ScheduledPipeline,
): Difference[] {
  const spec = resolveScheduledSpec(schedule, pipeline);
  if (!pipeline.template || pipeline.connection || !isWellFormed(spec))
    return [];
  const { objective, orchestration } = spec;
  const untouched = applyLaunchDefaults(
    { objective, orchestration },
    { ...pipeline, fallbackGateSeconds: FALLBACK_GATE_SECONDS },
  );
  const own = computeSettings(spec, pipeline);
  const defaults = computeSettings(untouched, pipeline);
  return FIELDS.map(field => ({
    field,
    schedule: formatValue(own[field]),
    pipeline: formatValue(defaults[field]),
  })).filter(each => each.schedule !== each.pipeline);
}

function computeSettings(
  requested: AgentWorkloadSpec,
  { template, settings }: ScheduledPipeline,
): Partial<Record<Difference['field'], unknown>> {
  const spec = applySpecDefaults(requested);
  const { terms } = computeEffectiveTerms({
    spec,
    pipelineFloor: readPipelineApproval(template).floor,
    settings,
    // The second approver for an unknown requester is no setting of the schedule.
    requester: '',
    ...(template && getTargetParameter(template) && { target: {} }),
  });
  const { suspendGate, execution } = spec.timeouts;
  return { ...terms, gateSeconds: suspendGate, runSeconds: execution };
}

/** The order and the case of entity refs mean nothing. */
function formatValue(value: unknown = ''): string {
  return Array.isArray(value)
    ? value
        .map(ref => String(ref).toLowerCase())
        .sort()
        .join(', ')
    : String(value);
}
