import {
  LABELS,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { toKubeTimestamp } from '../time';
import { getScheduledTime } from './launch/scheduledNames';

/** The time that a run is for, in UTC. A schedule puts it into the workload's name, and Argo into the Workflow. */
export function findScheduledTime(
  workload: Pick<AgentWorkload, 'metadata'>,
  ofWorkflow: string | undefined,
): string | undefined {
  const schedule = workload.metadata.labels?.[LABELS.schedule];
  const ms = schedule && getScheduledTime(schedule, workload);
  return ms ? toKubeTimestamp(new Date(ms)) : ofWorkflow;
}
