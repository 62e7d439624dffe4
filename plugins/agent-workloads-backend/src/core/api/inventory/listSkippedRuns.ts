import type { ClusterView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { WatermarkStore } from '../../storage/WatermarkStore';
import type { CoreServices } from '../../wiring/createCoreServices';
import type { AllowedNamespaces } from '../permissions';

const SHOWN_MS = 24 * 60 * 60_000;

/** The namespaces of a cluster in which `showAllRuns` has recently skipped runs, of those that the caller may see. */
export async function listSkippedRuns(
  { clusters, db, clock }: Pick<CoreServices, 'clusters' | 'db' | 'clock'>,
  cluster: string,
  visible: AllowedNamespaces,
): Promise<NonNullable<ClusterView['skippedRuns']>> {
  const store = clusters.get(cluster);
  const namespaces = [...(store?.connections.values() ?? [])]
    .filter(
      ({ showAllRuns, namespace }) =>
        showAllRuns && visible.includes({ cluster, namespace }),
    )
    .map(({ namespace }) => namespace);
  if (!store || store.problem || namespaces.length === 0) return [];
  const skips = await new WatermarkStore(db).listSkips(
    new Date(clock.now().getTime() - SHOWN_MS),
  );
  return skips
    .filter(
      ({ clusterUid, namespace }) =>
        clusterUid === store.clusterUid && namespaces.includes(namespace),
    )
    .map(({ namespace, skippedAt }) => ({ namespace, skippedAt }));
}
