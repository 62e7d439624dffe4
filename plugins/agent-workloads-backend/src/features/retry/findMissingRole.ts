import type { ClusterStore } from '../../core/kube/ClusterStore';
import { formatUpgradeCommand } from '../../core/runtime/installerCommands';

/** Why the backend can't retry runs in a namespace that lacks the optional role. */
export async function findMissingRole(
  store: ClusterStore,
  namespace: string,
): Promise<string | undefined> {
  if (await store.mayDeletePods(namespace)) return undefined;
  return `Retries aren't enabled in ${namespace}, because Backstage may not delete the failed pods. An administrator can enable them with ${formatUpgradeCommand()} --connect ${namespace} --retry`;
}
