import type {
  EntityWorkloadsQuery,
  EnvironmentRef,
  ListWorkloadsQuery,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import type { CatalogMetadata } from '../inventory/readCatalogMetadata';
import { toNamespaceRef } from '../permissions/namespaceResource';

/** A query for some of an entity's runs. */
export type ScopeQuery = Pick<
  ListWorkloadsQuery,
  | 'cluster'
  | 'namespace'
  | 'pipeline'
  | 'owner'
  | 'requester'
  | 'target'
  | 'kubernetesId'
>;

/** What the caller may see, with its relations to the catalog. */
export interface Inventory {
  pipelines: ReadonlyArray<EnvironmentRef & CatalogMetadata & { name: string }>;
  environments: ReadonlyArray<EnvironmentRef & CatalogMetadata>;
}

/** An environment or a pipeline. */
export type Place = EnvironmentRef &
  Pick<ListWorkloadsQuery, 'pipeline' | 'beganSince'>;

export interface EntityScope {
  queries: ScopeQuery[];
  /** All of their runs are the entity's too. There can be thousands. */
  places: Place[];
  /** Leaves out the templates that only a label connects to the entity. */
  hasPipelines: boolean;
}

/**
 * Where to find the runs of an entity. For an environment or pipeline: its own runs. For others: runs that they own or
 * requested, changes to them, runs with their label, and runs of their environments and pipelines.
 */
export function getEntityScope(
  query: EntityWorkloadsQuery,
  inventory: Inventory,
): EntityScope {
  const { cluster, namespace, pipeline, kubernetesId } = query;
  const labeled = kubernetesId
    ? [{ kubernetesId, namespace: query.kubernetesNamespace }]
    : [];
  if (cluster && namespace)
    return {
      queries: [{ cluster, namespace, pipeline }, ...labeled],
      places: [],
      hasPipelines:
        pipeline !== undefined ||
        inventory.pipelines.some(
          each => each.cluster === cluster && each.namespace === namespace,
        ),
    };
  const ref = query.entityRef.toLowerCase();
  const environments = inventory.environments.filter(({ system }) =>
    isSameRef(system, ref, 'System'),
  );
  const covered = new Set(environments.map(toNamespaceRef));
  const related = inventory.pipelines.filter(
    each =>
      covered.has(toNamespaceRef(each)) ||
      isSameRef(each.system, ref, 'System') ||
      each.dependencyOf?.some(other => isSameRef(other, ref, 'Component')),
  );
  const places = [
    ...environments.map(toPlace),
    ...related
      .filter(each => !covered.has(toNamespaceRef(each)))
      .map(each => ({ ...toPlace(each), pipeline: each.name })),
  ];
  return {
    queries: [
      { owner: ref },
      ...(ref.startsWith('user:') ? [{ requester: ref }] : []),
      ...(ref.startsWith('component:') ? [{ target: ref }] : []),
      ...labeled,
    ],
    places,
    hasPipelines:
      related.length > 0 ||
      inventory.pipelines.some(({ owner }) => isSameRef(owner, ref, 'Group')),
  };
}

function toPlace({ cluster, namespace }: EnvironmentRef): EnvironmentRef {
  return { cluster, namespace };
}

function isSameRef(
  text: string | undefined,
  ref: string,
  defaultKind: string,
): boolean {
  if (!text) return false;
  try {
    return stringifyEntityRef(parseEntityRef(text, { defaultKind })) === ref;
  } catch {
    return false;
  }
}
