import type { EnvironmentRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  useLiveQuery,
  useQueryClient,
  useServerMutation,
} from '../shared/hooks/useServerQuery';

/** The latest trial run of an environment. */
export function useEnvironmentTrial({ cluster, namespace }: EnvironmentRef) {
  return useLiveQuery(
    ['trial', cluster, namespace],
    (api, options) => api.getEnvironmentTrial({ cluster, namespace }, options),
    {
      isAffectedBy: () => false,
      isWaiting: ({ state }) => state === 'Running',
    },
  );
}

/** Starts a trial run, and repeats the environment's other checks. */
export function useStartTrial({ cluster, namespace }: EnvironmentRef) {
  const client = useQueryClient();
  return useServerMutation(async api => {
    void client.invalidateQueries({
      queryKey: ['environment', cluster, namespace],
    });
    client.setQueryData(
      ['trial', cluster, namespace],
      await api.startEnvironmentTrial({ cluster, namespace }),
    );
  });
}
