import { toArchivedResource } from '../../core/api/read/WorkloadSnapshot';
import type { WorkloadResource } from '../../core/api/permissions/resource';
import { isExternalRun } from '../../core/domain/workload/externalRun';
import type { StoredStop } from '../../core/domain/workload/storedStops';
import type { EmergencyStopServices } from './services';

/**
 * The launched runs that hadn't ended when their namespace lost its pattern's label. Only the archive knows them. One that
 * waited at a gate counts too, because its duration may have passed, or somebody may have resumed it.
 */
export async function listDisconnectedRuns(
  {
    clusterClients,
    history,
  }: Pick<EmergencyStopServices, 'clusterClients' | 'history'>,
  { scope }: StoredStop,
): Promise<Array<{ resource: WorkloadResource; message: string }>> {
  const found = [];
  for (const { store } of clusterClients) {
    const { name: cluster } = store;
    if (store.patterns.length === 0) continue;
    if ((scope.cluster ?? cluster) !== cluster) continue;
    for (const workload of await history.listUnfinishedNames(cluster)) {
      const { namespace, name } = workload;
      if ((scope.namespace ?? namespace) !== namespace) continue;
      const { kind, pattern } = store.resolve(namespace, []);
      if (kind === 'connected' || !pattern) continue;
      const records = await history.listUnfinished({ cluster, workload });
      // Nothing says which templates such a run calls, so a stop of any pipeline may concern it.
      const record = records.find(each => !isExternalRun(each));
      if (!record) continue;
      const reason =
        kind === 'unknown'
          ? `the backend doesn't know yet whether its namespace ${namespace} is connected. If it is, the stop reaches it then. Or use argo terminate`
          : `its namespace ${namespace} isn't connected. Give the namespace its label again, so that the stop reaches it, or use argo terminate`;
      found.push({
        resource: toArchivedResource(record),
        message: `The run ${name} may still be active, because ${reason}`,
      });
    }
  }
  return found;
}
