import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkflowTemplate } from '../run/argo';

/** Limits of the CRD's schema. */
export const MIN_GATE_SECONDS = 30;
export const MAX_GATE_SECONDS = 604_800;

/** How long people have at each gate of a pipeline by default. Undefined if its annotation has no valid number. */
export function readGateSeconds({
  metadata,
}: Pick<WorkflowTemplate, 'metadata'>): number | undefined {
  const seconds = Number(metadata.annotations?.[ANNOTATIONS.gateSeconds]);
  return Number.isInteger(seconds) &&
    seconds >= MIN_GATE_SECONDS &&
    seconds <= MAX_GATE_SECONDS
    ? seconds
    : undefined;
}
