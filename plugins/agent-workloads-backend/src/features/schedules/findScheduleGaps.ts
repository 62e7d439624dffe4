import type { Gap } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type Clusters,
  findClusterProblem,
  findNamespaceGaps,
  type AllowedNamespaces,
} from '../../core';

/** The clusters and namespaces whose schedules may be missing from a list. */
export function findScheduleGaps(
  clusters: Clusters,
  filter: { cluster?: string },
  visible: AllowedNamespaces,
): Gap[] {
  return [...clusters.values()]
    .filter(
      ({ name }) => filter.cluster === undefined || name === filter.cluster,
    )
    .flatMap(store => {
      const watched = { schedules: store.schedules.cache };
      const cluster = store.name;
      const message = findClusterProblem(store, watched, visible);
      if (message !== undefined) return [{ cluster, message }];
      const gaps = findNamespaceGaps(store, watched, visible);
      // An old installation is the same problem in all namespaces.
      const messages = new Set(gaps.map(gap => gap.message));
      const [only] = messages;
      return gaps.length > 1 && messages.size === 1 && only !== undefined
        ? [{ cluster, message: only }]
        : gaps;
    });
}
