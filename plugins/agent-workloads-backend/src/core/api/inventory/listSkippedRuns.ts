import type { ClusterView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listConnections } from '../../kube/namespaces/listNamespaces';
import { findKnownConnection } from '../../kube/namespaces/getConnection';
import { WatermarkStore } from '../../storage/WatermarkStore';
import type { InventoryServices } from './services';
import type { AllowedNamespaces } from '../permissions/NamespacePermissions';
import { summarizeByPattern } from './patternGaps';

const SHOWN_MS = 24 * 60 * 60_000;

/** The namespaces of a cluster in which `showAllRuns` has recently skipped runs, of those that the caller may see. */
export async function listSkippedRuns(
  { clusters, db, clock }: Pick<InventoryServices, 'clusters' | 'db' | 'clock'>,
  cluster: string,
  visible: AllowedNamespaces,
  { summary = false } = {},
): Promise<NonNullable<ClusterView['skippedRuns']>> {
  const store = clusters.get(cluster);
  if (
    !store ||
    store.problem ||
    !listConnections(store).some(each => each.showAllRuns)
  )
    return [];
  const skips = await new WatermarkStore(db).listSkips(
    new Date(clock.now().getTime() - SHOWN_MS),
  );
  const shown = skips
    .filter(
      ({ clusterUid, namespace }) =>
        clusterUid === store.clusterUid &&
        findKnownConnection(clusters, { cluster, namespace })?.showAllRuns &&
        visible.includes({ cluster, namespace }),
    )
    .map(skip => ({ ...skip, cluster }));
  return (
    summary ? summarizeByPattern(clusters, shown, first => first) : shown
  ).map(({ namespace, skippedAt }) => ({ namespace, skippedAt }));
}
