import type {
  EnvironmentView,
  PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findPipelines } from '../src/list/findPipelines';

/** Filters and pages a list of pipelines much as `GET /pipelines` does, but keeps its order. */
export function queryPipelines(
  pipelines: readonly PipelineView[],
  query: URLSearchParams,
  environments: readonly EnvironmentView[] = [],
): { items: PipelineView[]; total?: number } {
  const mayLaunch = (pipeline: PipelineView) =>
    !pipeline.forPrograms &&
    pipeline.isLauncher !== false &&
    !pipeline.problems.some(problem => problem.includes('permission')) &&
    !environments.some(
      each => each.namespace === pipeline.namespace && !each.mayLaunch,
    );
  const found = findPipelines(
    pipelines,
    query.get('text') ?? '',
    () => '',
  ).filter(pipeline =>
    Object.entries({
      cluster: pipeline.cluster,
      namespace: pipeline.namespace,
      name: pipeline.name,
      kubernetesId: pipeline.kubernetesId,
      connected: pipeline.connected === true,
      hasTarget: pipeline.targetParameter !== undefined,
      mayLaunch: mayLaunch(pipeline),
    }).every(([key, value]) => [null, String(value)].includes(query.get(key))),
  );
  if (!query.has('limit')) return { items: found };
  const offset = Number(query.get('offset'));
  return {
    items: found.slice(offset, offset + Number(query.get('limit'))),
    total: found.length,
  };
}
