import type {
  PipelineView,
  WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isSameEnvironment } from '../isSameEnvironment';
import { usePipelines } from './usePipelines';

export type PipelineUser = Pick<
  WorkloadSummary,
  'cluster' | 'namespace' | 'pipeline'
>;

/** Finds the pipeline of a workload or schedule. Undefined while the list loads. */
export function useFindPipeline(): (
  subject: PipelineUser,
) => PipelineView | undefined {
  const pipelines = usePipelines().data?.items ?? [];
  return subject =>
    pipelines.find(
      each =>
        isSameEnvironment(each, subject) &&
        each.name === subject.pipeline.name &&
        each.kind === subject.pipeline.kind,
    );
}
