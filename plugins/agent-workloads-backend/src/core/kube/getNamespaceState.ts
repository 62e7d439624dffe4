import type { ClusterStore } from './ClusterStore';
import { getClusterTemplates } from './templates';

/** Until the caches have listed a namespace, its objects only look deleted. Other namespaces need not wait. */
export function getNamespaceState(
  store: ClusterStore,
  namespace: string,
): 'synced' | 'syncing' | 'unwatched' {
  const { workloads, workflows, templates, clusterTemplates, environments } =
    store;
  const caches = [workloads, workflows, templates, environments];
  if (store.connections.has(namespace)) caches.push(store.externalWorkflows);
  if (store.watches(namespace)) {
    // A connection works without the role for ClusterWorkflowTemplates, so a refusal ends its wait too.
    const optional = getClusterTemplates(store, namespace);
    if (optional && !optional.synced && !optional.problem) return 'syncing';
    const isListed =
      caches.every(cache => cache.hasSynced(namespace)) &&
      (clusterTemplates?.synced ?? true);
    return isListed ? 'synced' : 'syncing';
  }
  if (!store.patternsSynced && store.findPattern(namespace)) return 'syncing';
  return caches.every(cache => cache.synced) ? 'unwatched' : 'syncing';
}
