import type { WorkloadFilters } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PickerOption } from '../shared/components/ValuePicker';
import { getEntityName } from '../shared/format/format';
import {
  MAX_OPTIONS,
  type OptionPage,
  type OptionSearch,
  useOptionSearch,
} from '../shared/hooks/useOptionSearch';
import { useLastValue } from '../shared/hooks/useStableValue';
import { useServerQuery } from '../shared/hooks/useServerQuery';
import type { Facet } from './listFilters';

const EMPTY_FILTER_VALUES: WorkloadFilters = {
  clusters: [],
  namespaces: [],
  owners: [],
  pipelines: [],
};

/** One more than a picker shows, which tells whether there are more. */
const limit = MAX_OPTIONS + 1;

/** The first values of a filter, a search for the others, and a function to reload them. All filters share one request. */
export function useFilterValues(
  facet: Facet,
  archived: boolean,
): {
  options: readonly PickerOption[];
  search: OptionSearch<PickerOption>;
  refetch(): void;
} {
  const { data, refetch } = useServerQuery(
    ['filters', archived],
    (api, options) => api.listWorkloadFilters({ archived, limit }, options),
  );
  const first = toPage(useLastValue(data) ?? EMPTY_FILTER_VALUES, facet);
  const search = useOptionSearch(
    ['filters', archived, facet],
    first,
    async (api, text, options) =>
      toPage(
        await api.listWorkloadFilters({ archived, text, limit }, options),
        facet,
      ),
  );
  return { options: first.items, search, refetch };
}

function toPage(
  values: WorkloadFilters,
  facet: Facet,
): OptionPage<PickerOption> {
  const options = {
    owner: values.owners.map(value => ({ value, label: getEntityName(value) })),
    pipeline: values.pipelines.map(({ name, title = name }) => ({
      value: name,
      label: title,
    })),
    namespace: values.namespaces.map(value => ({ value, label: value })),
    cluster: values.clusters.map(value => ({ value, label: value })),
  }[facet];
  return {
    items: options.slice(0, MAX_OPTIONS),
    hasMore: options.length > MAX_OPTIONS,
  };
}
