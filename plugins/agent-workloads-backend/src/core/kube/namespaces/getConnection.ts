import { ServiceUnavailableError } from '@backstage/errors';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import type { Clusters } from '../Clusters';
import type { ClusterStore } from '../ClusterStore';

/**
 * The connection of a namespace, or undefined if it has none. Throws while that isn't known, so that nobody takes it for
 * an environment. That never happens for the namespace of a cached object.
 */
export function getConnection(
  store: ClusterStore,
  name: string,
): Connection | undefined {
  if (!store.patternsSynced && !store.watches(name) && store.findPattern(name))
    throw createUnknownNamespaceError(store, name);
  return store.connections.get(name);
}

/** For what can do without the connection, such as a link beside an archived run. Undefined says nothing about the namespace. */
export function findKnownConnection(
  clusters: Clusters,
  { cluster, namespace = '' }: { cluster: string; namespace?: string },
): Connection | undefined {
  return clusters.get(cluster)?.connections.get(namespace);
}

export function createUnknownNamespaceError(
  store: ClusterStore,
  name: string,
): Error {
  return new ServiceUnavailableError(
    `The backend doesn't know yet whether the namespace "${name}" of the cluster "${store.name}" is connected. Try again in a moment. If this continues, ask an administrator to check the Setup page`,
  );
}
