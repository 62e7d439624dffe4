import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { StopTarget } from '../domain/workload/storedStops';
import {
  assertCacheSynced,
  getClusterOrThrow,
  type Clusters,
} from '../kube/Clusters';
import { createTemplateLookup } from '../kube/templates';

/**
 * Names the environment or pipeline of a gate if it has been removed, also with kubectl or GitOps. Its policy may have
 * gone with it, so the lack of a denial then means nothing.
 */
export async function findRemoval(
  clusters: Clusters,
  { cluster, namespace, pipeline }: StopTarget,
  { openedAt }: Pick<WorkloadGate, 'openedAt'>,
): Promise<string | undefined> {
  const store = getClusterOrThrow(clusters, cluster);
  // A connected namespace has no policies, and its runs need no template.
  if (store.connections.has(namespace)) return undefined;
  const { metadata } = (await store.network.readNamespace(namespace)) ?? {};
  if (
    !metadata ||
    metadata.deletionTimestamp ||
    Date.parse(metadata.creationTimestamp) > Date.parse(openedAt)
  )
    return `environment ${namespace}`;
  // Unlike a new environment, a new pipeline of the same name inherits the policy.
  const lookup = createTemplateLookup(store, namespace);
  if (lookup(pipeline, false) || lookup(pipeline, true)) return undefined;
  assertCacheSynced(store, namespace);
  return `pipeline ${pipeline}`;
}
