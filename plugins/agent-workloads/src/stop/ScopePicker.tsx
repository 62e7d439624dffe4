import type {
  AgentWorkloadsApi,
  EnvironmentRef,
  RequestOptions,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ErrorAlert } from '../shared/components/ErrorAlert';
import {
  type PickerOption,
  ValuePicker,
} from '../shared/components/ValuePicker';
import { searchPipelines } from '../shared/hooks/searchPipelines';
import {
  type OptionPage,
  useOptionSearch,
} from '../shared/hooks/useOptionSearch';
import { useServerQuery } from '../shared/hooks/useServerQuery';
import { useText } from '../shared/hooks/useText';

const SEARCHES = {
  environment: searchNamespaces,
  pipeline: searchPipelineScopes,
};

/** Selects what to stop. The value is `cluster/namespace`, or `cluster/namespace/pipeline`. */
export function ScopePicker({
  kind,
  ...picker
}: {
  kind: keyof typeof SEARCHES;
  value?: string;
  onChange(value: string | undefined): void;
}) {
  const t = useText();
  const key = ['stop scopes', kind];
  const { data, error, refetch } = useServerQuery(key, (api, options) =>
    SEARCHES[kind](api, '', options),
  );
  const first = data ?? { items: [], hasMore: false };
  const search = useOptionSearch(key, first, SEARCHES[kind]);
  return (
    <>
      <ValuePicker
        {...picker}
        required
        label={t(`stop.pick.${kind}`)}
        options={first.items}
        search={search}
      />
      {error && <ErrorAlert error={error} onRetry={refetch} />}
    </>
  );
}

async function searchNamespaces(
  api: AgentWorkloadsApi,
  text: string,
  options: RequestOptions,
): Promise<OptionPage<PickerOption>> {
  const [environments, { items, hasMore }] = await Promise.all([
    api.listEnvironments(options),
    searchPipelines(api, { connected: true, text }, options),
  ]);
  const namespaces = [...environments.items, ...items].map(toNamespaceOption);
  const distinct = new Map(namespaces.map(each => [each.value, each]));
  return { items: [...distinct.values()], hasMore };
}

async function searchPipelineScopes(
  api: AgentWorkloadsApi,
  text: string,
  options: RequestOptions,
): Promise<OptionPage<PickerOption>> {
  const { items, hasMore } = await searchPipelines(api, { text }, options);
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
