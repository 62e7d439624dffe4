import {
  type AgentWorkload,
  isFinalPhase,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isExternalRun } from '../../core/domain/workload/externalRun';
import { computeStanding } from '../../core/domain/workload/standing';
import { hasBackendMark, isApplied } from './origin';

export const DAY_MS = 24 * 60 * 60_000;

/** When a workload may be removed at the earliest. Undefined if it stays as long as it doesn't change. */
export function getDueTime(
  workload: AgentWorkload,
  afterMs: number | undefined,
): Date | undefined {
  const { metadata } = workload;
  // A CronWorkflow adds external runs forever, so they go even without the setting.
  const keepMs = isExternalRun(workload) ? DAY_MS : afterMs;
  if (keepMs === undefined || metadata.deletionTimestamp) return undefined;
  const endedAt = getEndTime(workload);
  return endedAt &&
    endedAt.getTime() > 0 &&
    hasBackendMark(workload) &&
    !isApplied(metadata)
    ? new Date(
        Math.max(
          endedAt.getTime(),
          isExternalRun(workload) ? Date.parse(metadata.creationTimestamp) : 0,
        ) + keepMs,
      )
    : undefined;
}

/** Undefined if an attempt is running, or may still start. */
export function getEndTime({
  metadata,
  spec,
  status = {},
}: AgentWorkload): Date | undefined {
  const { attempt = 1, runRequests = [], stopRequest } = status;
  if ([spec, ...runRequests].some(next => (next.attempt ?? 1) > attempt))
    return undefined;
  if (isFinalPhase(status.phase))
    return new Date(status.finishedAt ?? metadata.creationTimestamp);
  // Stopped before it started. Unlike a stop request, `spec.shutdown` only holds the attempt until it is removed.
  return stopRequest?.attempt === attempt &&
    computeStanding(status).standing === 'Stopped'
    ? new Date(stopRequest.at)
    : undefined;
}
