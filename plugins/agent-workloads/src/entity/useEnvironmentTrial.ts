import type { EnvironmentRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  useLiveQuery,
  useQueryClient,
  useServerMutation,
} from '../shared/hooks/useServerQuery';

/** The latest trial run of an environment, and a way to start another. */
export function useEnvironmentTrial({ cluster, namespace }: EnvironmentRef) {
  const client = useQueryClient();
  const key = ['trial', cluster, namespace];
  const query = useLiveQuery(
    key,
    (api, options) => api.getEnvironmentTrial({ cluster, namespace }, options),
    {
      isAffectedBy: () => false,
      isWaiting: ({ state }) => state === 'Running',
    },
  );
  const start = useServerMutation(async api => {
    client.setQueryData(
      key,
      await api.startEnvironmentTrial({ cluster, namespace }),
    );
  });
  return { query, start };
}
