import type { AgentWorkloadStatus } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/**
 * The time by which lists date and sort an attempt: when it started, or until then, when somebody asked for it. A retry
 * and the approval of a start gate both reset the start, so the attempt that ran last is the latest.
 */
export function getAttemptBeginning({
  attempt,
  createdAt,
  status,
  startedAt = status.startedAt,
}: {
  attempt: number;
  /** Of the workload. */
  createdAt: string;
  status: AgentWorkloadStatus;
  startedAt?: string;
}): string {
  if (startedAt || attempt === 1) return startedAt ?? createdAt;
  const request = status.runRequests?.find(each => each.attempt === attempt);
  return (
    // Times are compared as text, so all have whole seconds.
    request?.at.replace(/\.\d+/, '') ??
    // `spec.attempt` leaves no request, but each attempt has its own conditions.
    status.conditions?.map(each => each.lastTransitionTime).sort()[0] ??
    createdAt
  );
}
