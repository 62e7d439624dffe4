import {
  getNamespaceState,
  isExternalRun,
  type CoreServices,
} from '../../core';

/**
 * Deletes old outside runs that were unfinished when their namespace was disconnected, because nothing would ever end
 * them. Other runs stay: if their namespace is watched again, their records keep actions from running twice.
 */
export async function pruneUnwatchedRuns(
  { clusterClients, history }: CoreServices,
  before: Date,
): Promise<void> {
  for (const { store } of clusterClients) {
    const { name: cluster } = store;
    for (const workload of await history.listUnfinishedNames(cluster)) {
      if (getNamespaceState(store, workload.namespace) !== 'unwatched')
        continue;
      for (const record of await history.listUnfinished({ cluster, workload }))
        if (isExternalRun(record) && new Date(record.createdAt) < before)
          await history.deleteUnfinished(record);
    }
  }
}
