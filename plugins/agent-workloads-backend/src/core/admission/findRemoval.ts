import type {
  ObjectMeta,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { StopTarget } from '../domain/workload/storedStops';
import { getClusterOrThrow, type Clusters } from '../kube/Clusters';
import { requireNamespace } from '../kube/namespaces/requireNamespace';
import { getConnection } from '../kube/namespaces/getConnection';
import { findPipelineTemplate } from '../kube/templates';

/**
 * Names the environment or pipeline of a gate if it was removed after the approval, also with kubectl or GitOps. Its
 * policy may have gone with it, so the lack of a denial then means nothing, even if another one has its name now.
 */
export async function findRemoval(
  clusters: Clusters,
  { cluster, namespace, pipeline }: StopTarget,
  { openedAt, resolution }: Pick<WorkloadGate, 'openedAt' | 'resolution'>,
): Promise<string | undefined> {
  const store = getClusterOrThrow(clusters, cluster);
  // A connected namespace has no policies, and its runs need no template.
  if (getConnection(store, namespace)) return undefined;
  const hasLasted = (object: { metadata: ObjectMeta } | undefined): boolean =>
    object !== undefined &&
    !object.metadata.deletionTimestamp &&
    Date.parse(object.metadata.creationTimestamp) <=
      Date.parse(resolution?.at ?? openedAt);
  if (!hasLasted(await store.network.readNamespace(namespace)))
    return `environment ${namespace}`;
  if (hasLasted(findPipelineTemplate(store, { namespace, pipeline })))
    return undefined;
  requireNamespace(store, namespace, 'read');
  return `pipeline ${pipeline}`;
}
