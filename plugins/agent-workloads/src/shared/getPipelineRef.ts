import type {
  WorkloadSummary,
  PipelineRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** A workload or a schedule. */
export type WithPipeline = Pick<
  WorkloadSummary,
  'cluster' | 'namespace' | 'pipeline'
>;

/** Its pipeline, as the routes of policies and rules name it. */
export function getPipelineRef({
  cluster,
  namespace,
  pipeline,
}: WithPipeline): PipelineRef {
  return { cluster, namespace, name: pipeline.name };
}
