import {
  isFinalPhase,
  type AgentWorkload,
  type AgentWorkloadStatus,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The attempt that created the Workflow in the status. A retry keeps that Workflow, and so that attempt's name and values. */
export function getOriginalAttempt({
  attempt = 1,
  argoWorkflow,
}: AgentWorkloadStatus = {}): number {
  const [, original = attempt] = /-(\d+)$/.exec(argoWorkflow?.name ?? '') ?? [];
  return Math.min(attempt, Number(original));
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
