import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { PipelineKey } from '../../core/policy/findPolicy';

export function buildPolicyPageLink(
  store: ClusterStore,
  { namespace, pipeline }: PipelineKey,
): string {
  return `/agent-workloads/pipelines/${store.name}/${namespace}/${pipeline}/policy`;
}
