import type { ClusterStore, PipelineKey } from '../../core';

export function buildPolicyPageLink(
  store: ClusterStore,
  { namespace, pipeline }: PipelineKey,
): string {
  return `/agent-workloads/pipelines/${store.name}/${namespace}/${pipeline}/policy`;
}
