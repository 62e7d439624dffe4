import type { PipelineCaller } from '../../core/api/inventory/findPipelines';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import { findLaunchRefusal } from '../../core/api/callers/assertLauncher';
import type { Roles } from '../../core/api/permissions/roles/Roles';
import { hasAllWords, toSearchWords } from '../../core/domain/searchWords';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { listConnections } from '../../core/kube/namespaces/listNamespaces';
import { listConnectedTemplates } from '../../core/kube/templates';
import type { McpServices } from './services';

/** A pattern can connect more namespaces than fit into a model's context. */
export const MAX_PATTERN_NAMESPACES = 50;

interface ConnectedNamespace {
  cluster: string;
  namespace: string;
  pipelines: string[];
  mayLaunch: boolean;
}

/** The connected namespaces that the caller may see and that match a search, and how many of a pattern's were left out. */
export function listConnectedNamespaces(
  clusters: McpServices['clusters'],
  { cluster, search }: { cluster?: string; search?: string },
  { visible, launchable }: PipelineCaller,
): { items: ConnectedNamespace[]; omitted: number } {
  const words = toSearchWords(search);
  const found = [...clusters.values()]
    .filter(({ name }) => name === (cluster ?? name))
    .flatMap(store =>
      listConnections(store)
        .filter(connection => visible.includes(connection))
        .map(connection => ({
          connection,
          pipelines: listPipelineNames(store, connection, launchable.roles),
        })),
    )
    .filter(({ connection: { namespace, owner }, pipelines }) =>
      hasAllWords(words, [namespace, owner, ...pipelines]),
    );
  const isExact = ({ namespace }: Connection) => words.includes(namespace);
  const matched = found
    .filter(({ connection }) => connection.pattern)
    .sort(
      ({ connection: a }, { connection: b }) =>
        Number(isExact(b)) - Number(isExact(a)) ||
        a.namespace.localeCompare(b.namespace, 'en'),
    );
  const items = [
    ...found.filter(({ connection }) => !connection.pattern),
    ...matched.slice(0, MAX_PATTERN_NAMESPACES),
  ].map(({ connection, pipelines }) => ({
    cluster: connection.cluster,
    namespace: connection.namespace,
    pipelines,
    mayLaunch: launchable.includes(connection) && !connection.readOnly,
  }));
  return { items, omitted: found.length - items.length };
}

/** launch-workload takes no wildcard. And a name in a pattern's entry needn't exist in each of its namespaces. */
function listPipelineNames(
  store: ClusterStore,
  connection: Connection,
  roles: Roles,
): string[] {
  const named = connection.templates
    .filter(({ name }) => !connection.pattern && !name.includes('*'))
    .map(({ name, clusterScope }) => ({
      name,
      kind: clusterScope ? 'ClusterWorkflowTemplate' : undefined,
    }));
  const existing = listConnectedTemplates(store, connection).map(
    ({ kind, metadata: { name } }) => ({ name, kind }),
  );
  const names = [...named, ...existing]
    .filter(template => !findLaunchRefusal(roles, { ...connection, template }))
    .map(({ name }) => name);
  return [...new Set(names)];
}
