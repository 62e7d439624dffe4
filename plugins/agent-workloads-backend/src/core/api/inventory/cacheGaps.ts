import type { Gap } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ClusterStore, ObjectCache } from '../../kube/ClusterStore';
import type { AllowedNamespaces } from '../permissions';
import type { Clusters } from '../../kube/Clusters';
import { describeUnreadableTemplates } from '../../kube/templates';

type WatchedCaches = Record<
  string,
  Pick<ObjectCache<never>, 'synced' | 'problem' | 'getNamespaceProblem'>
>;

/** Everything that the backend watches in namespaces. The keys appear in messages. */
export function getWatchedCaches(store: ClusterStore): WatchedCaches {
  const { workloads, workflows, templates, environments } = store;
  return { workloads, workflows, templates, environments };
}

/** The watched namespaces that the caller may see. */
export function listVisibleNamespaces(
  store: ClusterStore,
  visible: AllowedNamespaces,
): string[] {
  const cluster = store.name;
  return store.namespaces.filter(namespace =>
    visible.includes({ cluster, namespace }),
  );
}

/**
 * Why data may be stale or incomplete. Callers who can't see all namespaces get no details, because
 * the details may name them.
 */
export function findClusterProblem(
  store: ClusterStore,
  watched: WatchedCaches,
  visible: AllowedNamespaces,
): string | undefined {
  const seesAllNamespaces = () =>
    listVisibleNamespaces(store, visible).length === store.namespaces.length;
  if (store.problem && seesAllNamespaces()) return store.problem;
  const problems = Object.entries(watched).flatMap(
    ([kind, { synced, problem }]) => {
      if (problem) {
        return [`${kind}: ${problem}`];
      }
      return synced ? [] : [`${kind}: not listed yet`];
    },
  );
  if (problems.length === 0) {
    return undefined;
  }
  return seesAllNamespaces()
    ? problems.join('; ')
    : "Can't read this cluster right now. An administrator can find the reason in the backend's log";
}

/** Namespaces that the backend can't read, while others work. */
export function findNamespaceGaps(
  store: ClusterStore,
  watched: WatchedCaches,
  visible: AllowedNamespaces,
): Gap[] {
  const caches = Object.entries(watched);
  const gaps = store.namespaces.flatMap(namespace => {
    const problems = caches.flatMap(([kind, cache]) => {
      const problem = cache.getNamespaceProblem(namespace);
      return problem ? [`${kind}: ${problem}`] : [];
    });
    const gap = { cluster: store.name, namespace };
    return problems.length > 0 && visible.includes(gap)
      ? [{ ...gap, message: problems.join('; ') }]
      : [];
  });
  if (store.patternsSynced) return gaps;
  const message =
    "The backend hasn't listed the namespaces that its patterns connect. If this continues, ask an administrator to check the Setup page";
  return [...gaps, { cluster: store.name, message }];
}

/** What a list of pipelines or environments may lack. */
export function findInventoryGaps(
  clusters: Clusters,
  where: { cluster?: string },
  visible: AllowedNamespaces,
): Gap[] {
  return [...clusters.values()]
    .filter(({ name }) => where.cluster === undefined || name === where.cluster)
    .flatMap(store => {
      const { templates, environments, clusterTemplates } = store;
      const watched = { templates, environments };
      const clusterWide = {
        ...watched,
        ...(clusterTemplates && { clusterTemplates }),
      };
      const message = findClusterProblem(store, clusterWide, visible);
      return message === undefined
        ? addClusterTemplateGaps(
            findNamespaceGaps(store, watched, visible),
            store,
            visible,
          )
        : [{ cluster: store.name, message }];
    });
}

/** A namespace has at most one gap. */
function addClusterTemplateGaps(
  gaps: Gap[],
  store: ClusterStore,
  visible: AllowedNamespaces,
): Gap[] {
  const reported = new Set(gaps.map(({ namespace }) => namespace));
  const added = [...store.connections.keys()].flatMap(namespace => {
    const place = { cluster: store.name, namespace };
    const message = describeUnreadableTemplates(store, namespace);
    return message && visible.includes(place) && !reported.has(namespace)
      ? { ...place, message }
      : [];
  });
  return [...gaps, ...added];
}

/** What a list of workloads may lack. */
export function findWorkloadGaps(
  clusters: Clusters,
  visible: AllowedNamespaces,
  getCaches = ({ workloads, workflows }: ClusterStore): WatchedCaches => ({
    workloads,
    workflows,
  }),
): Gap[] {
  return [...clusters.values()].flatMap(store => {
    const watched = getCaches(store);
    const message = findClusterProblem(store, watched, visible);
    return message === undefined
      ? findNamespaceGaps(store, watched, visible)
      : [{ cluster: store.name, message }];
  });
}
