import type { WorkloadFilters } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useLastValue } from '../shared/hooks/useStableValue';
import { useServerQuery } from '../shared/hooks/useServerQuery';

const EMPTY_FILTER_VALUES: WorkloadFilters = {
  clusters: [],
  namespaces: [],
  owners: [],
  pipelines: [],
};

/** Values to filter the list by, and a function to reload them. */
export function useFilterValues(
  archived: boolean,
): [WorkloadFilters, () => void] {
  const { data, refetch } = useServerQuery(
    ['filters', archived],
    async (api, options) => api.listWorkloadFilters({ archived }, options),
  );
  return [useLastValue(data) ?? EMPTY_FILTER_VALUES, refetch];
}
