import type {
  PipelineView,
  WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isSameEnvironment } from '../isSameEnvironment';
import { toPipelineQuery } from './usePipelines';
import { useServerQuery } from './useServerQuery';

export type PipelineUser = Pick<
  WorkloadSummary,
  'cluster' | 'namespace' | 'pipeline'
>;

/** Finds the pipeline of each of these workloads or schedules. Undefined while they load. */
export function useFindPipeline(
  subjects: readonly PipelineUser[],
): (subject: PipelineUser) => PipelineView | undefined {
  const queries = new Map(
    subjects.map(({ cluster, namespace, pipeline: { name } }) => [
      `${cluster}/${namespace}/${name}`,
      toPipelineQuery({ cluster, namespace, name }),
    ]),
  );
  const { data } = useServerQuery(
    ['pipelines', [...queries.keys()]],
    (api, options) =>
      Promise.all(
        [...queries.values()]
          // An invalid workload may name no pipeline.
          .filter(({ name }) => name)
          .map(query => api.listPipelines({ ...options, query })),
      ),
  );
  const pipelines = data?.flatMap(({ items }) => items) ?? [];
  return subject =>
    pipelines.find(
      each =>
        isSameEnvironment(each, subject) &&
        each.name === subject.pipeline.name &&
        each.kind === subject.pipeline.kind,
    );
}
