import type { Workflow } from '../domain/argo/types';
import {
  findAttemptRepair,
  mayHaveRepair,
} from '../domain/workload/repairs/Repair';
import type { RepairStore } from '../storage/RepairStore';

/**
 * True if an operator began this attempt of an outside run. Argo's next action replaces the labels of a retry, so they
 * decide only while the database is unavailable.
 */
export async function wasStartedByOperator(
  repairs: RepairStore,
  {
    clusterUid,
    attempt,
    workflow,
  }: { clusterUid: string; attempt: number; workflow?: Workflow },
): Promise<boolean> {
  if (!workflow) return false;
  const { startedAt, conditions } = workflow.status ?? {};
  // A retry leaves this condition. If its workload had left the cluster, the new one counts from 1 again.
  const isRetry =
    Array.isArray(conditions) &&
    conditions.some(
      each => each?.type === 'Completed' && each.status === 'False',
    );
  const current = {
    attempt: isRetry ? Math.max(attempt, 2) : attempt,
    startedAt: startedAt ?? undefined,
  };
  return repairs.list({ ...workflow.metadata, clusterUid }).then(
    all => findAttemptRepair(all, current) !== undefined,
    () => mayHaveRepair(workflow),
  );
}
