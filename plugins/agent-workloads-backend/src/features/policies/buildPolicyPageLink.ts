import { pipelineEntityName } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ClusterStore, PipelineKey } from '../../core';

export function buildPolicyPageLink(
  store: ClusterStore,
  { namespace, pipeline: name }: PipelineKey,
): string {
  const isShared =
    !store.templates.get({ namespace, name }) &&
    store.clusterTemplates?.get({ namespace: '', name });
  const kind = isShared ? 'ClusterWorkflowTemplate' : 'WorkflowTemplate';
  const entity = pipelineEntityName({
    cluster: store.name,
    namespace,
    kind,
    name,
  });
  return `/catalog/default/resource/${entity}/agent-policy`;
}
