import type {
  AgentWorkloadsApi,
  EnvironmentRef,
  RequestOptions,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PickerOption } from '../shared/components/ValuePicker';
import { searchPipelines } from '../shared/hooks/searchPipelines';
import {
  MAX_OPTIONS,
  type OptionPage,
  type OptionSearch,
  useOptionSearch,
} from '../shared/hooks/useOptionSearch';
import {
  type ServerQuery,
  useServerQuery,
} from '../shared/hooks/useServerQuery';

const SEARCHES = {
  environment: searchNamespaces,
  pipeline: searchPipelineScopes,
};

export type ScopeKind = keyof typeof SEARCHES;

/** The first namespaces or pipelines that the user may stop, and a search for the others. */
export function useScopeOptions(kind: ScopeKind): {
  first: ServerQuery<OptionPage<PickerOption>>;
  search: OptionSearch<PickerOption>;
} {
  const key = ['stop scopes', kind];
  const first = useServerQuery(key, (api, options) =>
    SEARCHES[kind](api, '', options),
  );
  const page = first.data ?? { items: [], hasMore: false };
  return { first, search: useOptionSearch(key, page, SEARCHES[kind]) };
}

async function searchNamespaces(
  api: AgentWorkloadsApi,
  text: string,
  options: RequestOptions,
): Promise<OptionPage<PickerOption>> {
  const [environments, { items, hasMore }] = await Promise.all([
    api.listEnvironments({
      ...options,
      query: { text, mayStop: true, limit: MAX_OPTIONS },
    }),
    searchPipelines(
      api,
      { connected: true, mayStop: 'namespace', text },
      options,
    ),
  ]);
  const namespaces = [...environments.items, ...items].map(toNamespaceOption);
  const distinct = new Map(namespaces.map(each => [each.value, each]));
  return {
    items: [...distinct.values()],
    hasMore: hasMore || (environments.total ?? 0) > MAX_OPTIONS,
  };
}

async function searchPipelineScopes(
  api: AgentWorkloadsApi,
  text: string,
  options: RequestOptions,
): Promise<OptionPage<PickerOption>> {
  const { items, hasMore } = await searchPipelines(
    api,
    { text, mayStop: 'pipeline' },
    options,
  );
  return {
    items: items.map(pipeline => {
      const { value, label } = toNamespaceOption(pipeline);
      return {
        value: `${value}/${pipeline.name}`,
        label: `${pipeline.title} · ${label}`,
      };
    }),
    hasMore,
  };
}

function toNamespaceOption({
  cluster,
  namespace,
}: EnvironmentRef): PickerOption {
  return {
    value: `${cluster}/${namespace}`,
    label: `${namespace} (${cluster})`,
  };
}
