import { useServerQuery } from '../shared/hooks/useServerQuery';

export function useInsights(weeksAgo: number) {
  return useServerQuery(['insights', weeksAgo], (api, options) =>
    api.getInsights({ weeksAgo }, options),
  );
}

/** Whether the archive has outside runs that reached no gate, which the figures leave out. */
export function useHasUncountedRuns(): boolean {
  const query = { archived: true, gateless: true, limit: 1, maxTotal: 1 };
  const { data } = useServerQuery(['uncounted runs'], (api, options) =>
    api.listWorkloads(query, options),
  );
  return Boolean(data?.items.length);
}
