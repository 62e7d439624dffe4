import { getWorkflowNames } from '../domain/run/workflowNames';
import type { ObservedWorkload } from '../domain/workload/observed';
import type { History } from '../storage/history/History';

/**
 * Chooses the name of a new attempt's Workflow, unless one is stored. In a connected namespace, Argo builds storage keys
 * from that name, so the name of a Workflow in History would overwrite its logs and files.
 */
export async function chooseWorkflowName(
  history: History,
  { workload, attempt, kind, seals, cluster }: ObservedWorkload,
): Promise<Partial<ObservedWorkload>> {
  if (!kind.usesConnection || seals.readWorkflowName(workload, attempt))
    return {};
  const { plain, unique } = getWorkflowNames(workload, attempt);
  const earlier = await history.listByWorkflowName(
    { ...seals.scope, cluster, workflowName: plain },
    { limit: 1 },
  );
  return {
    workflowName: earlier.length > 0 ? unique : plain,
    isNameUnstored: true,
  };
}
