import type { ClusterStore } from './ClusterStore';

/**
 * True for a pattern's namespace that isn't listed yet, or lacks its RoleBinding. That can last for months, so a
 * controller drops its work there, and takes it up again at `onNamespaceChange`.
 */
export function isAwaitingAccess(
  store: ClusterStore,
  namespace: string,
): boolean {
  const { workloads, workflows, externalWorkflows, templates } = store;
  return (
    store.connections.get(namespace)?.pattern !== undefined &&
    [workloads, workflows, externalWorkflows, templates].some(
      cache => !cache.hasSynced(namespace),
    )
  );
}
