import type { Gap } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Clusters } from '../../kube/Clusters';
import { findWorkloadGaps, getWatchedCaches } from '../inventory/cacheGaps';
import { filterPatternGaps, summarizeGaps } from '../inventory/patternGaps';
import { type AllowedNamespaces, toNamespaceRef } from '../permissions';
import type { ScopeQuery } from './entityScope';

/**
 * The unreadable clusters and namespaces that may have runs or pipelines of an entity. Among a pattern's many namespaces,
 * one is often broken, so those count only if the entity owns them, names them, or has `found` a run there.
 */
export function findEntityGaps(
  clusters: Clusters,
  queries: readonly ScopeQuery[],
  found: ReadonlyArray<{ cluster: string; namespace: string }>,
  visible: AllowedNamespaces,
): Gap[] {
  const gaps = findWorkloadGaps(clusters, visible, getWatchedCaches).filter(
    gap => queries.some(query => mayReach(query, gap)),
  );
  const used = new Set(found.map(toNamespaceRef));
  const concerning = filterPatternGaps(
    clusters,
    gaps,
    connection =>
      used.has(toNamespaceRef(connection)) ||
      queries.some(
        ({ owner, namespace }) =>
          owner === connection.owner.toLowerCase() ||
          namespace === connection.namespace,
      ),
  );
  return summarizeGaps(clusters, concerning);
}

function mayReach({ cluster, namespace }: ScopeQuery, gap: Gap): boolean {
  return (
    (!cluster || cluster === gap.cluster) &&
    (!namespace || !gap.namespace || namespace === gap.namespace)
  );
}
