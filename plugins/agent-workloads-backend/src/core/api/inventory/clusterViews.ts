import type { ClusterView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { AllowedNamespaces } from '../permissions';
import type { Clusters } from '../../kube/Clusters';
import { allWatched, clusterProblem, namespaceGaps, seenIn } from './gaps';

/** The clusters with their health, limited to the namespaces that the caller may see. */
export function clusterViews(
  clusters: Clusters,
  visible: AllowedNamespaces,
): ClusterView[] {
  return [...clusters.values()].map(store => {
    const watched = allWatched(store);
    const message = clusterProblem(store, watched, visible);
    const problems = message ? [] : namespaceGaps(store, watched, visible);
    const { writeProblem } = store;
    return {
      name: store.name,
      namespaces: seenIn(store, visible),
      healthy: message === undefined,
      ...(message && { message }),
      ...(problems.length > 0 && { problems }),
      ...(writeProblem && { writeProblem }),
    };
  });
}
