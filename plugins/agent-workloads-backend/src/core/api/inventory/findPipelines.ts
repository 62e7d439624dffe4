import {
  ANNOTATIONS,
  LABELS,
  type ListPipelinesQuery,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readArgoTitle } from '../../domain/argo/argoTitle';
import type { WorkflowTemplate } from '../../domain/argo/types';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import { isConnectedPipeline } from '../../domain/pipeline/connected/listedTemplates';
import { getTargetParameter } from '../../domain/pipeline/target';
import { readTemplateKubernetesId } from '../../domain/run/kubernetesId';
import { hasAllWords, toSearchWords } from '../../domain/searchWords';
import type { Clusters } from '../../kube/Clusters';
import type { ClusterStore } from '../../kube/ClusterStore';
import { listNamespaces } from '../../kube/namespaces/listNamespaces';
import { getConnection } from '../../kube/namespaces/getConnection';
import { findEnvironment, getClusterTemplates } from '../../kube/templates';
import type {
  AllowedNamespaces,
  NamespaceAccess,
} from '../permissions/NamespacePermissions';

/** A template in a namespace that may launch it. */
export interface FoundPipeline {
  store: ClusterStore;
  namespace: string;
  template: WorkflowTemplate;
}

/** Only the query `mayStop` needs `stoppable`. */
export type PipelineCaller = NamespaceAccess & {
  stoppable?: AllowedNamespaces;
};

const { compare } = new Intl.Collator('en', { numeric: true });

/**
 * The pipelines that the caller may see, and that match the query. A cluster-wide one appears in each namespace that
 * may launch it. This can go through thousands of templates, so it reads only their metadata, and lints none.
 */
export function findPipelines(
  clusters: Clusters,
  query: ListPipelinesQuery,
  caller: PipelineCaller,
): FoundPipeline[] {
  const words = toSearchWords(query.text);
  return [...clusters.values()]
    .filter(({ name }) => name === (query.cluster ?? name))
    .flatMap(store => {
      const included = new Map<string, boolean>();
      const isIncluded = (namespace: string): boolean => {
        const result =
          included.get(namespace) ??
          matchesNamespace(store, namespace, query, caller);
        included.set(namespace, result);
        return result;
      };
      return listTemplates(store, query.namespace).filter(
        found =>
          isIncluded(found.namespace) &&
          matchesTemplate(found, query, caller) &&
          (words.length === 0 || hasAllWords(words, listSearchTexts(found))),
      );
    });
}

/** One page, by namespace and title. The named environments come first, and then exact names, because a picker shows only the first page. */
export function paginatePipelines(
  pipelines: readonly FoundPipeline[],
  { text, environments, offset = 0, limit = Infinity }: ListPipelinesQuery,
): FoundPipeline[] {
  const order = environments?.split(',') ?? [];
  const getPosition = ([first]: FoundPipeline[]) => {
    const index = order.indexOf(`${first?.store.name}/${first?.namespace}`);
    return index < 0 ? order.length : index;
  };
  const words = new Set(toSearchWords(text));
  const isNamed = ({ template }: FoundPipeline) =>
    words.has(template.metadata.name);
  const groups = [
    ...Map.groupBy(pipelines, each => `${each.namespace} ${each.store.name}`),
  ]
    .map(([key, items]) => ({
      key,
      items,
      position: getPosition(items),
      rank:
        2 * Number(items.some(({ namespace }) => words.has(namespace))) +
        Number(items.some(isNamed)),
    }))
    .sort(
      (a, b) =>
        a.position - b.position || b.rank - a.rank || compare(a.key, b.key),
    );
  const page: FoundPipeline[] = [];
  let skip = offset;
  for (const { items } of groups) {
    if (page.length === limit) break;
    if (skip < items.length) {
      const sorted = items
        .map(item => ({ item, title: readTitle(item) }))
        .sort(
          (a, b) =>
            Number(isNamed(b.item)) - Number(isNamed(a.item)) ||
            compare(a.title, b.title) ||
            compare(
              a.item.template.metadata.name,
              b.item.template.metadata.name,
            ),
        )
        .map(({ item }) => item);
      page.push(...sorted.slice(skip, skip + limit - page.length));
    }
    skip = Math.max(0, skip - items.length);
  }
  return page;
}

export function isPipeline(
  template: WorkflowTemplate,
  connection: Connection | undefined,
): boolean {
  return connection
    ? isConnectedPipeline(connection, template)
    : template.metadata.labels?.[LABELS.pipeline] === 'true';
}

/** Whether a query can return pipelines of this namespace. */
export function isQueriedNamespace(
  query: ListPipelinesQuery,
  namespace: string,
  connection: Connection | undefined,
): boolean {
  const isConnected = connection !== undefined;
  return (
    namespace === (query.namespace ?? namespace) &&
    isConnected === (query.connected ?? isConnected) &&
    !(query.hasTarget && isConnected) &&
    !(query.catalogEntities && connection?.catalogEntities === false)
  );
}

function listTemplates(
  store: ClusterStore,
  only: string | undefined,
): FoundPipeline[] {
  const own = store.templates.list(only).map(template => ({
    store,
    namespace: template.metadata.namespace,
    template,
  }));
  const shared = listNamespaces(store)
    .filter(namespace => namespace === (only ?? namespace))
    .flatMap(namespace =>
      (getClusterTemplates(store, namespace)?.list() ?? []).map(template => ({
        store,
        namespace,
        template,
      })),
    );
  return [...own, ...shared];
}

function matchesNamespace(
  store: ClusterStore,
  namespace: string,
  query: ListPipelinesQuery,
  { visible, stoppable }: PipelineCaller,
): boolean {
  const ref = { cluster: store.name, namespace };
  return (
    isQueriedNamespace(query, namespace, getConnection(store, namespace)) &&
    matchesEnvironments(store, namespace, query) &&
    visible.includes(ref) &&
    (query.mayStop !== 'namespace' || stoppable?.includes(ref) === true)
  );
}

function matchesEnvironments(
  store: ClusterStore,
  namespace: string,
  { environments, outsideEnvironments }: ListPipelinesQuery,
): boolean {
  if (!environments && !outsideEnvironments) return true;
  return findEnvironment(store, namespace)
    ? `,${environments},`.includes(`,${store.name}/${namespace},`)
    : outsideEnvironments === true;
}

function matchesTemplate(
  { store, namespace, template }: FoundPipeline,
  query: ListPipelinesQuery,
  { launchable, stoppable }: PipelineCaller,
): boolean {
  const connection = getConnection(store, namespace);
  const { name, annotations } = template.metadata;
  if (name !== (query.name ?? name) || !isPipeline(template, connection))
    return false;
  const scope = {
    cluster: store.name,
    namespace,
    template: { name, kind: template.kind },
  };
  const isOffered = () =>
    (connection || annotations?.[ANNOTATIONS.launchedBy] !== 'programs') &&
    launchable.includes(scope);
  try {
    return (
      (!query.mayLaunch || isOffered()) &&
      (query.mayStop !== 'pipeline' || stoppable?.includes(scope) === true) &&
      (!query.hasTarget || Boolean(getTargetParameter(template))) &&
      (query.kubernetesId === undefined ||
        query.kubernetesId === readTemplateKubernetesId(template))
    );
  } catch {
    // The view of an invalid template has neither a target nor a label.
    return false;
  }
}

function readTitle({ store, namespace, template }: FoundPipeline): string {
  const { name, annotations } = template.metadata;
  const title = getConnection(store, namespace)
    ? readArgoTitle({ annotations })
    : annotations?.[ANNOTATIONS.title];
  return title ?? name;
}

function listSearchTexts(found: FoundPipeline): Array<string | undefined> {
  const { store, namespace, template } = found;
  const { name, annotations = {} } = template.metadata;
  const connection = getConnection(store, namespace);
  const texts = [readTitle(found), name, namespace, store.name];
  if (connection)
    return [
      ...texts,
      annotations['workflows.argoproj.io/description'],
      connection.owner,
    ];
  const environment = findEnvironment(store, namespace);
  return [
    ...texts,
    annotations[ANNOTATIONS.description],
    annotations[ANNOTATIONS.owner],
    environment?.metadata.annotations?.[ANNOTATIONS.title],
  ];
}
