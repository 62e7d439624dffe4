import { useServerQuery } from './useServerQuery';

export const useEnvironments = () =>
  useServerQuery(['environments'], (api, options) =>
    api.listEnvironments(options),
  );

/** One environment as it is in its cluster, once it is chosen. */
export const useEnvironment = ({ cluster = '', namespace = '' }) =>
  useServerQuery(
    ['environment', cluster, namespace],
    (api, options) => api.getEnvironment({ cluster, namespace }, options),
    { enabled: cluster !== '' && namespace !== '' },
  );
