import { isFinalPhase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { INSTANCE_ID_LABEL } from '../../domain/workload/launch/buildWorkflow';
import type { Clusters } from '../../kube/Clusters';
import type { WorkloadSnapshot } from './WorkloadSnapshot';

/** What `argo retry` needs to know of an ended outside run. Asks the cluster, because no cache keeps its Workflow. */
export async function describeEndedWorkflow(
  clusters: Clusters,
  { resource: { cluster, namespace }, spec, status }: WorkloadSnapshot,
): Promise<{ workflowDeleted?: true; instanceID?: string }> {
  const { workflowRef } = spec.orchestration;
  const store = clusters.get(cluster);
  if (!workflowRef || !isFinalPhase(status.phase) || !store) return {};
  const found = store.resolve(namespace, ['externalWorkflows']);
  if (found.kind !== 'connected') return {};
  // Only a guess, because several controllers can share a namespace.
  const unread = { instanceID: found.connection.instanceID };
  if (store.problem || found.problem) return unread;
  return store.readWorkflow({ namespace, name: workflowRef.name }).then(
    workflow =>
      workflow?.metadata.uid === workflowRef.uid
        ? { instanceID: workflow.metadata.labels?.[INSTANCE_ID_LABEL] }
        : { workflowDeleted: true },
    () => unread,
  );
}
