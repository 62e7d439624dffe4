import { NotFoundError, ServiceUnavailableError } from '@backstage/errors';
import type { ClusterStore } from './ClusterStore';

/** The clusters in config, by name. */
export type Clusters = ReadonlyMap<string, ClusterStore>;

export function getClusterOrThrow<Cluster>(
  clusters: ReadonlyMap<string, Cluster>,
  name: string,
): Cluster {
  const cluster = clusters.get(name);
  if (!cluster) {
    const names = [...clusters.keys()].join(', ') || 'none';
    throw new NotFoundError(
      `There is no cluster "${name}". Choose one of these: ${names}`,
    );
  }
  return cluster;
}

/** Throws if the caches do not have the namespace yet: a missing object may exist. */
export function assertCacheSynced(
  store: ClusterStore,
  namespace: string,
): void {
  const { workloads, templates, environments } = store;
  const caches = [workloads, templates, environments];
  const watched = store.watches(namespace);
  if (!store.patternsSynced && store.findPattern(namespace))
    throw new ServiceUnavailableError(
      `The backend doesn't know yet whether the namespace "${namespace}" of the cluster "${store.name}" is connected. Try again in a moment. If this continues, ask an administrator to check the Setup page`,
    );
  const isSynced = caches.every(cache =>
    watched ? cache.hasSynced(namespace) : cache.synced,
  );
  if (isSynced) return;
  const problem = caches
    .map(cache => cache.getNamespaceProblem(namespace))
    .find(Boolean);
  if (problem && caches.every(cache => cache.synced)) {
    throw new ServiceUnavailableError(
      `Can't read the namespace "${namespace}" of the cluster "${store.name}": ${problem}. The backend will retry. If this continues, ask a cluster administrator to give it access`,
    );
  }
  throw new ServiceUnavailableError(
    `The cluster "${store.name}" hasn't responded yet. Try again in a moment. If this continues, ask an administrator to check the backend's log`,
  );
}

/** True if the cluster's API server answers the watches of workloads and Workflows. */
export function isReachable({
  problem,
  workloads,
  workflows,
}: ClusterStore): boolean {
  return [problem, workloads.problem, workflows.problem].every(
    error => error === undefined,
  );
}
