import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkflowTemplate } from '../argo/types';

/** Limits of the CRD's schema. */
export const MIN_GATE_SECONDS = 30;
export const MAX_GATE_SECONDS = 604_800;
export const MAX_RUN_SECONDS = 86_400;

/** The last default of the launch form, MCP, batches and approval requests. The CRD's 30 minutes are too short for them. */
export const FALLBACK_GATE_SECONDS = 259_200;

type Pipeline = Pick<WorkflowTemplate, 'metadata'>;

/** How long people have at each gate of a pipeline by default. Undefined if its annotation has no valid number. */
export const readGateSeconds = (pipeline: Pipeline): number | undefined =>
  readSeconds(pipeline, ANNOTATIONS.gateSeconds, MAX_GATE_SECONDS);

/** How long the steps of a run may take by default. */
export const readRunSeconds = (pipeline: Pipeline): number | undefined =>
  readSeconds(pipeline, ANNOTATIONS.runSeconds, MAX_RUN_SECONDS);

function readSeconds(
  { metadata }: Pipeline,
  annotation: string,
  max: number,
): number | undefined {
  const seconds = Number(metadata.annotations?.[annotation]);
  return Number.isInteger(seconds) &&
    seconds >= MIN_GATE_SECONDS &&
    seconds <= max
    ? seconds
    : undefined;
}
