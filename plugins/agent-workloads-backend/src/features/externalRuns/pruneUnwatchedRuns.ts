import { isExternalRun } from '../../core/domain/workload/externalRun';
import type { ExternalRunServices } from './services';

/**
 * Deletes old outside runs that were unfinished when their namespace was disconnected, because nothing would ever end
 * them. Other runs stay: if their namespace is watched again, their records keep actions from running twice. So do those
 * of a pattern's namespace, whose label may return at any time. If that namespace is deleted, the controller ends them.
 */
export async function pruneUnwatchedRuns(
  { clusterClients, history }: ExternalRunServices,
  before: Date,
): Promise<void> {
  for (const { store } of clusterClients) {
    const { name: cluster } = store;
    for (const workload of await history.listUnfinishedNames(cluster)) {
      const { kind, pattern } = store.resolve(workload.namespace, []);
      if (kind !== 'unmanaged' || pattern) continue;
      for (const record of await history.listUnfinished({ cluster, workload }))
        if (isExternalRun(record) && new Date(record.createdAt) < before)
          await history.deleteUnfinished(record);
    }
  }
}
