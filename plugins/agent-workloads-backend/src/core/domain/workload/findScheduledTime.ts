import {
  ANNOTATIONS,
  LABELS,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readScheduledTime } from '../argo/scheduledTime';
import { toKubeTimestamp } from '../time';
import { isExternalRun } from './externalRun';
import { getScheduledTime } from './launch/scheduledNames';

/**
 * The time that a run is for, in UTC. A schedule puts it into the workload's name, and Argo into the Workflow. The
 * workload of an outside run has a copy, because the cache drops finished Workflows.
 */
export function findScheduledTime(
  workload: Pick<AgentWorkload, 'metadata' | 'spec'>,
  ofWorkflow: string | undefined,
): string | undefined {
  const schedule = workload.metadata.labels?.[LABELS.schedule];
  const ms = schedule && getScheduledTime(schedule, workload);
  if (ms) return toKubeTimestamp(new Date(ms));
  const copy = isExternalRun(workload)
    ? readScheduledTime(workload.metadata)
    : undefined;
  return copy ?? ofWorkflow;
}

/** Set if somebody ran a schedule now. Only such a run of a schedule has the ID of a launch. */
export function readRunNow({
  labels,
  annotations,
}: AgentWorkload['metadata']): { isRunNow?: true } {
  return labels?.[LABELS.schedule] && annotations?.[ANNOTATIONS.launchId]
    ? { isRunNow: true }
    : {};
}
