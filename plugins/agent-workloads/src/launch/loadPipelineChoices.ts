import {
  type AgentWorkloadsApi,
  ApiError,
  type EnvironmentRef,
  type Gap,
  type ListPipelinesQuery,
  type PipelineView,
  type RequestOptions,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { searchPipelines } from '../shared/hooks/searchPipelines';
import { toPipelineKey } from '../shared/hooks/useLinks';

/** What a link to the launch form says about the pipeline. */
export type PipelineHints = {
  /** A pipeline's key, or only its name. */
  pipeline?: string;
  kubernetesId?: string;
  namespace?: string;
};

/** The pipelines with which the launch form starts. */
export type LoadedPipelines = {
  items: PipelineView[];
  incomplete: Gap[];
  /** Set if there are more pipelines than `items`. */
  more?: {
    /** Finds them, together with a text. */
    query: ListPipelinesQuery;
    clusters: string[];
  };
};

/** The first pipelines that the user may launch, and those that a link names or suggests. A schedule stays in its namespace. */
export async function loadPipelineChoices(
  api: AgentWorkloadsApi,
  { pipeline, kubernetesId, namespace }: PipelineHints,
  schedule: EnvironmentRef | undefined,
  options: RequestOptions,
): Promise<LoadedPipelines> {
  const scope = schedule && {
    cluster: schedule.cluster,
    namespace: schedule.namespace,
  };
  const query = { ...scope, mayLaunch: true };
  const find = (hinted: ListPipelinesQuery) =>
    searchPipelines(api, { ...hinted, ...scope }, options).catch(error => {
      // A link with an impossible name finds nothing, which the form explains.
      if (error instanceof ApiError && error.status === 400) return undefined;
      throw error;
    });
  const [first, named, labeled] = await Promise.all([
    searchPipelines(api, query, options),
    pipeline ? find(parsePipelineHint(pipeline)) : undefined,
    kubernetesId ? find({ ...query, kubernetesId, namespace }) : undefined,
  ]);
  // The form explains why the user can launch none of them.
  const refused = first.items.length === 0 ? await find({}) : undefined;
  const clusters = first.hasMore
    ? await api.listClusters({ ...options, summary: true })
    : undefined;
  const pages = [first, named, labeled, refused].flatMap(page => page ?? []);
  const items = pages.flatMap(page => page.items);
  // The first page may only count the gap that hides the named pipeline.
  const gaps = [
    ...first.incomplete,
    ...(pipeline?.includes('/') ? (named?.incomplete ?? []) : []),
  ];
  return {
    items: distinctBy(items, toPipelineKey),
    incomplete: distinctBy(gaps, gap => `${gap.cluster}/${gap.namespace}`),
    more: clusters && { query, clusters: clusters.map(({ name }) => name) },
  };
}

function parsePipelineHint(hint: string): ListPipelinesQuery {
  const [cluster, namespace, , name] = hint.split('/');
  return name ? { cluster, namespace, name } : { name: hint };
}

function distinctBy<T>(items: readonly T[], getKey: (item: T) => string): T[] {
  return [...new Map(items.map(item => [getKey(item), item])).values()];
}
