import type {
  PipelineRef,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The pipeline of a workload, as the routes of policies and rules name it. */
export function pipelineOf({
  cluster,
  namespace,
  pipeline,
}: WorkloadDetail): PipelineRef {
  return { cluster, namespace, name: pipeline.name };
}
