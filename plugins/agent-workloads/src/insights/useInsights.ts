import { useServerQuery } from '../shared/hooks/useServerQuery';

export function useInsights(weeksAgo: number) {
  return useServerQuery(['insights', weeksAgo], (api, options) =>
    api.getInsights({ weeksAgo }, options),
  );
}
