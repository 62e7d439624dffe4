import { isFinalPhase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Clusters } from '../../kube/Clusters';
import type { WorkloadSnapshot } from './WorkloadSnapshot';

/** Asks the cluster about an ended outside run, because no cache keeps its Workflow. False if that can't be told. */
export async function isWorkflowDeleted(
  clusters: Clusters,
  { resource: { cluster, namespace }, spec, status }: WorkloadSnapshot,
): Promise<boolean> {
  const { workflowRef } = spec.orchestration;
  const store = clusters.get(cluster);
  if (
    !workflowRef ||
    !isFinalPhase(status.phase) ||
    !store?.connections.has(namespace) ||
    store.problem ||
    store.externalWorkflows.getNamespaceProblem(namespace)
  )
    return false;
  return store.readWorkflow({ namespace, name: workflowRef.name }).then(
    workflow => workflow?.metadata.uid !== workflowRef.uid,
    () => false,
  );
}
