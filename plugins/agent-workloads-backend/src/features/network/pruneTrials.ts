import type { NetworkServices } from './services';
import { tryRead } from './readEnvironmentNetwork';

/** Deletes the trials of namespaces that are gone. Age doesn't count, because a trial is an environment's proof of isolation. */
export async function pruneTrials({
  trials,
  clusterClients,
  logger,
}: NetworkServices): Promise<void> {
  const records = await trials.list();
  for (const { store } of clusterClients) {
    for (const [uid, { cluster, namespace }] of records) {
      if (cluster !== store.name) continue;
      const reading = await tryRead(store.network.readNamespace(namespace));
      if ('problem' in reading) {
        logger.warn('Failed to prune trial runs', {
          cluster,
          error: reading.problem,
        });
        break;
      }
      if (reading.value?.metadata.uid !== uid) await trials.delete(uid);
    }
  }
}
