import {
  isFinalPhase,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Name of an attempt's Workflow. It is deterministic: creating it twice is a conflict and not a second run. */
export function getWorkflowName(
  workload: { metadata: { name: string } },
  attempt: number,
): string {
  return `${workload.metadata.name}-${attempt}`;
}

/**
 * Returns the attempt to reconcile. A new attempt starts only after the previous run has ended. `requestedAttempts` come
 * from run requests with a valid seal.
 */
export function getCurrentAttempt(
  workload: Pick<AgentWorkload, 'spec' | 'status'>,
  requestedAttempts: readonly number[] = [],
): number {
  const wanted = Math.max(workload.spec.attempt ?? 1, ...requestedAttempts);
  const last = workload.status?.attempt;
  if (last === undefined || wanted <= last) return last ?? wanted;
  const idle =
    isFinalPhase(workload.status?.phase) || !workload.status?.argoWorkflow;
  return idle ? wanted : last;
}
