import type { Connection } from '../../domain/pipeline/connected/Connection';
import type { ConnectionPattern } from '../../domain/pipeline/connected/patterns';
import type { ClusterStore } from '../ClusterStore';

/** The connections that are known at the moment. Those of patterns come and go. */
export function listConnections(store: ClusterStore): Connection[] {
  return [...store.connections.values()];
}

/** The patterns whose namespaces are still missing from every list. */
export function listUnknownPatterns(
  store: ClusterStore,
): readonly ConnectionPattern[] {
  return store.patternsSynced ? [] : store.patterns;
}

/** The watched namespaces. If the backend watches all, only those that are connected or set up as environments. */
export function listNamespaces(store: ClusterStore): readonly string[] {
  if (!store.watchesAll) return store.namespaces;
  const environments = store.environments
    .list()
    .map(({ metadata }) => metadata.namespace);
  return [...new Set([...environments, ...store.connections.keys()])];
}

/** True if the cluster has only read-only connections. An emergency stop would look effective there, but hold nothing. */
export function isOnlyRead(store: ClusterStore): boolean {
  const { watchesAll, namespaces, connections, patterns } = store;
  const entries = [
    ...namespaces.map(name => connections.get(name)),
    ...patterns,
  ];
  return (
    !watchesAll && entries.length > 0 && entries.every(each => each?.readOnly)
  );
}
