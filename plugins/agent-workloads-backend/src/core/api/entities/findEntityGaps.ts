import type { Gap } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Clusters } from '../../kube/Clusters';
import { findKnownConnection } from '../../kube/namespaces/getConnection';
import { findWorkloadGaps, WATCHED_KINDS } from '../inventory/cacheGaps';
import { summarizeGaps } from '../inventory/patternGaps';
import type { AllowedNamespaces } from '../permissions/NamespacePermissions';
import { toNamespaceRef } from '../permissions/namespaceResource';
import type { ScopeQuery } from './entityScope';

/**
 * The unreadable clusters and namespaces that may have runs or pipelines of an entity. Among many namespaces, one is
 * often broken, so it counts only if the entity owns it, names it, or has `found` a run or a pipeline there.
 */
export function findEntityGaps(
  clusters: Clusters,
  queries: readonly ScopeQuery[],
  found: ReadonlyArray<{ cluster: string; namespace: string }>,
  visible: AllowedNamespaces,
): Gap[] {
  const gaps = findWorkloadGaps(clusters, visible, WATCHED_KINDS).filter(gap =>
    queries.some(query => mayReach(query, gap)),
  );
  const used = new Set(found.map(toNamespaceRef));
  const concerning = gaps.filter(({ cluster, namespace }) => {
    if (!namespace || used.has(toNamespaceRef({ cluster, namespace })))
      return true;
    const owner = findKnownConnection(clusters, { cluster, namespace })?.owner;
    return queries.some(
      query =>
        query.namespace === namespace ||
        (owner && query.owner === owner.toLowerCase()),
    );
  });
  return summarizeGaps(clusters, concerning);
}

function mayReach({ cluster, namespace }: ScopeQuery, gap: Gap): boolean {
  return (
    (!cluster || cluster === gap.cluster) &&
    (!namespace || !gap.namespace || namespace === gap.namespace)
  );
}
