import type { ListWorkloadsQuery } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isOwnRun } from '../../domain/job/ownRuns';
import type { Clusters } from '../../kube/Clusters';
import { findOwnRuns } from '../../kube/findJobOrigin';

/** Leaves out the runs of a deleted job or namespace with the name that the query has. */
export function limitToOwnRuns<Query extends ListWorkloadsQuery>(
  clusters: Clusters,
  query: Query,
): Query {
  const { cluster, namespace, createdSince = '', beganSince = '' } = query;
  if (!cluster || !namespace) return query;
  const own = findOwnRuns(clusters.get(cluster), { ...query, namespace });
  const earliest = { createdAt: createdSince, beganAt: beganSince };
  return isOwnRun(own, earliest) ? query : { ...query, ...own };
}
