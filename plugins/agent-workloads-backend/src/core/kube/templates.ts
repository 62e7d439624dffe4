import {
  type AgentWorkload,
  ENVIRONMENT_CONFIGMAP,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkflowTemplate } from '../domain/run/argo';
import type { TemplateLookup } from '../domain/pipeline/walkPipeline';
import type { ClusterStore, ConfigMap } from './ClusterStore';

/** Finds the templates that a workload in this namespace may use. */
export function createTemplateLookup(
  store: ClusterStore,
  namespace: string,
): TemplateLookup {
  return (name, clusterScope) =>
    clusterScope
      ? store.clusterTemplates?.get({ namespace: '', name })
      : store.templates.get({ namespace, name });
}

/** The template of a pipeline of which only the name is known. */
export function findPipelineTemplate(
  store: ClusterStore,
  { namespace, pipeline }: { namespace: string; pipeline: string },
): WorkflowTemplate | undefined {
  const lookup = createTemplateLookup(store, namespace);
  return lookup(pipeline, false) ?? lookup(pipeline, true);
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
