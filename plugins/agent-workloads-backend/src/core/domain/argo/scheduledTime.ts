import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { toKubeTimestamp } from '../time';

/** Argo gives a step its value as `{{workflow.scheduledTime}}`. */
export const SCHEDULED_TIME_ANNOTATION = 'workflows.argoproj.io/scheduled-time';

const RFC_3339 = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/;

/** The time that a Workflow runs for, in UTC. Undefined if it has none, or one that Argo's CLI would refuse. */
export function readScheduledTime({
  annotations,
}: Pick<ObjectMeta, 'annotations'>): string | undefined {
  const text = annotations?.[SCHEDULED_TIME_ANNOTATION] ?? '';
  const ms = RFC_3339.test(text) ? Date.parse(text) : NaN;
  return Number.isNaN(ms) ? undefined : toKubeTimestamp(new Date(ms));
}
