import { useEnvironments } from './useEnvironments';

/**
 * Whether the user may launch in a namespace, or anywhere. True while this is unknown: the launch page explains more,
 * and the backend checks again.
 */
export function useMayLaunch(place?: {
  cluster: string;
  namespace: string;
}): boolean {
  const environments = (useEnvironments().data?.items ?? []).filter(
    ({ cluster, namespace }) =>
      !place || (cluster === place.cluster && namespace === place.namespace),
  );
  return (
    environments.length === 0 || environments.some(({ mayLaunch }) => mayLaunch)
  );
}
