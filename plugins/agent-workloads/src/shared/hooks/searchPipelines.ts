import type {
  AgentWorkloadsApi,
  Gap,
  ListPipelinesQuery,
  PipelineView,
  RequestOptions,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { MAX_OPTIONS, type OptionPage } from './useOptionSearch';

/** As many pipelines as a picker shows. */
export async function searchPipelines(
  api: Pick<AgentWorkloadsApi, 'listPipelines'>,
  query: ListPipelinesQuery,
  options: RequestOptions,
): Promise<OptionPage<PipelineView> & { incomplete: Gap[] }> {
  const {
    items,
    incomplete,
    total = 0,
  } = await api.listPipelines({
    ...options,
    query: { ...query, limit: MAX_OPTIONS },
  });
  return { items, incomplete, hasMore: total > items.length };
}
