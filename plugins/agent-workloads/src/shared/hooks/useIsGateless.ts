import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isSameEnvironment } from '../isSameEnvironment';
import { usePipelines } from './usePipelines';

type Subject = Pick<WorkloadSummary, 'cluster' | 'namespace' | 'pipeline'>;

/** Tells whether the next run of a workload or schedule can't reach a gate. False while that isn't known. */
export function useIsGateless(): (subject: Subject) => boolean {
  const pipelines = usePipelines().data?.items ?? [];
  return subject =>
    pipelines.some(
      each =>
        each.gateless &&
        isSameEnvironment(each, subject) &&
        each.name === subject.pipeline.name &&
        each.kind === subject.pipeline.kind,
    );
}
