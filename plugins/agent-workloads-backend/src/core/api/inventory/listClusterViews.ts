import type { ClusterView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { AllowedNamespaces } from '../permissions/NamespacePermissions';
import type { Clusters } from '../../kube/Clusters';
import { isOnlyRead } from '../../kube/namespaces/listNamespaces';
import {
  findClusterProblem,
  findNamespaceGaps,
  listVisibleNamespaces,
  WATCHED_KINDS,
} from './cacheGaps';
import { summarizeGaps } from './patternGaps';

/** The clusters with their health, limited to the namespaces that the caller may see. */
export function listClusterViews(
  clusters: Clusters,
  visible: AllowedNamespaces,
  { summary = false } = {},
): ClusterView[] {
  return [...clusters.values()].map(store => {
    const message = findClusterProblem(store, WATCHED_KINDS, visible);
    const gaps = message
      ? []
      : findNamespaceGaps(store, WATCHED_KINDS, visible);
    const problems = summary ? summarizeGaps(clusters, gaps) : gaps;
    const writeProblem = store.writeProblem ?? store.manifestProblem;
    return {
      name: store.name,
      namespaces: summary ? [] : listVisibleNamespaces(store, visible),
      healthy: message === undefined,
      ...(message && { message }),
      ...(problems.length > 0 && { problems }),
      ...(writeProblem && { writeProblem }),
      ...(isOnlyRead(store) && { readOnly: true }),
    };
  });
}
