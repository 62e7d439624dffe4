import {
  type AgentWorkload,
  ENVIRONMENT_CONFIGMAP,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkflowTemplate } from '../domain/argo/types';
import type { TemplateLookup } from '../domain/argo/templates/resolveTemplate';
import type { Connection } from '../domain/pipeline/connected/Connection';
import {
  isConnectedPipeline,
  isListedTemplate,
  listsClusterTemplates,
} from '../domain/pipeline/connected/listedTemplates';
import type { ClusterStore, ConfigMap } from './ClusterStore';

/** Listing a ClusterWorkflowTemplate in a connection doesn't allow any in environments. */
export function getClusterTemplates(
  store: ClusterStore,
  namespace: string,
): ClusterStore['clusterTemplates'] {
  return listsClusterTemplates(store.connections.get(namespace))
    ? store.connectedClusterTemplates
    : store.clusterTemplates;
}

/** Says so if a connected namespace lists ClusterWorkflowTemplates, or the given one, and their cache isn't current. */
export function describeUnreadableTemplates(
  { connections, connectedClusterTemplates: cache }: ClusterStore,
  namespace: string,
  ref?: { name: string; kind?: string },
): string | undefined {
  const connection = connections.get(namespace);
  if (!connection || (cache?.synced && !cache.problem)) return undefined;
  const isNeeded = ref
    ? ref.kind === 'ClusterWorkflowTemplate' &&
      isListedTemplate(connection, ref)
    : listsClusterTemplates(connection);
  return isNeeded
    ? "The backend can't read ClusterWorkflowTemplates, and will retry. If this continues, ask an administrator to check the Setup page"
    : undefined;
}

/** The templates that a connection offers for launch at the moment. */
export function listConnectedTemplates(
  store: ClusterStore,
  connection: Connection,
): WorkflowTemplate[] {
  return [
    ...store.templates.list(connection.namespace),
    ...(store.connectedClusterTemplates?.list() ?? []),
  ].filter(template => isConnectedPipeline(connection, template));
}

/** Finds the templates that a workload in this namespace may use. */
export function createTemplateLookup(
  store: ClusterStore,
  namespace: string,
): TemplateLookup {
  return (name, clusterScope) =>
    clusterScope
      ? getClusterTemplates(store, namespace)?.get({ namespace: '', name })
      : store.templates.get({ namespace, name });
}

/** The template of a pipeline of which only the name is known. */
export function findPipelineTemplate(
  store: ClusterStore,
  { namespace, pipeline }: { namespace: string; pipeline: string },
): WorkflowTemplate | undefined {
  const lookup = createTemplateLookup(store, namespace);
  const connection = store.connections.get(namespace);
  const found = [false, true].flatMap(scope => lookup(pipeline, scope) ?? []);
  return (
    found.find(each => connection && isConnectedPipeline(connection, each)) ??
    found[0]
  );
}

/** The template that a workload refers to. */
export function findWorkloadTemplate(
  store: ClusterStore,
  workload: {
    spec: AgentWorkload['spec'];
    metadata: { namespace: string };
  },
): WorkflowTemplate | undefined {
  const { name, kind } = workload.spec.orchestration.workflowTemplateRef;
  const lookup = createTemplateLookup(store, workload.metadata.namespace);
  return lookup(name, kind === 'ClusterWorkflowTemplate');
}

/** The cached ConfigMap that makes a namespace an environment. */
export function findEnvironment(
  {
    environments,
    connections,
  }: Pick<ClusterStore, 'environments' | 'connections'>,
  namespace: string,
): ConfigMap | undefined {
  if (connections.has(namespace)) return undefined;
  return environments.get({ namespace, name: ENVIRONMENT_CONFIGMAP });
}
