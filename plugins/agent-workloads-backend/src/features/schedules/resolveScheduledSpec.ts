import {
  ANNOTATIONS,
  type AgentWorkloadSchedule,
  type AgentWorkloadSpec,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import type { WorkflowTemplate } from '../../core/domain/argo/types';
import { parseJson } from '../../core/domain/parseJson';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import type { TermsSettings } from '../../core/domain/workload/gates/terms';
import {
  applyLaunchDefaults,
  resolveGateSeconds,
  type GateTimeSettings,
} from '../../core/domain/workload/launch/launchDefaults';
import { SPEC_DEFAULTS } from '../../core/domain/workload/spec';

/** A version of a schedule's pipeline, and the config that it runs under. */
export interface ScheduledPipeline {
  template: WorkflowTemplate | undefined;
  settings: GateTimeSettings & TermsSettings;
  connection?: Connection;
}

const annotationSchema = z.object({
  fallbackGateSeconds: z.number().optional(),
});
const refsSchema = z.array(z.string()).nullish();
const specSchema = z.object({
  orchestration: z.object({ workflowTemplateRef: z.object({}) }),
  approval: z
    .object({
      approvers: refsSchema,
      mustInclude: refsSchema,
      escalateTo: refsSchema,
    })
    .nullish(),
  timeouts: z.object({}).nullish(),
});

/** The API server doesn't validate a schedule's workload until it is launched. */
export function isWellFormed(spec: AgentWorkloadSpec): boolean {
  return specSchema.safeParse(spec).success;
}

export function followsPipeline({ metadata }: AgentWorkloadSchedule): boolean {
  return metadata.annotations?.[ANNOTATIONS.pipelineDefaults] !== undefined;
}

export function readScheduleDefaults({
  metadata,
}: AgentWorkloadSchedule): z.infer<typeof annotationSchema> | undefined {
  const text = metadata.annotations?.[ANNOTATIONS.pipelineDefaults];
  return annotationSchema.safeParse(parseJson(text)).data;
}

/** Either the pipeline's defaults or the CRD's can be the looser ones, so an unreadable annotation launches nothing. */
export function findDefaultsProblem(
  schedule: AgentWorkloadSchedule,
): string | undefined {
  return followsPipeline(schedule) && !readScheduleDefaults(schedule)
    ? `The schedule's annotation ${ANNOTATIONS.pipelineDefaults} is invalid. Set it to "{}" to use the pipeline's defaults`
    : undefined;
}

/** The spec of a schedule's next run, before the CRD's defaults and the floors. */
export function resolveScheduledSpec(
  schedule: AgentWorkloadSchedule,
  { template, settings, connection }: ScheduledPipeline,
): AgentWorkloadSpec {
  const { spec } = schedule.spec.workloadTemplate;
  // A schedule keeps working when app-config gives its namespace another owner.
  if (connection) return { ...spec, owner: connection.owner.toLowerCase() };
  if (!isWellFormed(spec)) return spec;
  const annotation = readScheduleDefaults(schedule);
  if (annotation)
    return applyLaunchDefaults(spec, { template, settings, ...annotation });
  // Its author relies on the CRD's defaults. The pipeline's could auto-approve it, or leave people less time.
  const suspendGate = resolveGateSeconds({ template, settings }) ?? 0;
  return suspendGate > SPEC_DEFAULTS.timeouts.suspendGate
    ? { ...spec, timeouts: { suspendGate, ...spec.timeouts } }
    : spec;
}
