import type {
  EmergencyStop,
  EmergencyStopList,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type ServerQuery,
  useLiveQuery,
  useQueryClient,
} from '../shared/hooks/useServerQuery';

/** Where something runs. Without a field, only wider stops apply. */
export type StopTarget = {
  cluster?: string;
  namespace?: string;
  pipeline?: { name: string };
};

const KEY = ['emergency stops'];

export const useStops = (): ServerQuery<EmergencyStopList> =>
  useLiveQuery(KEY, (api, options) => api.listEmergencyStops(options), {
    // Signals are about workloads, and a stop causes thousands of them.
    concerns: () => false,
    isWaiting: ({ items }) => items.some(({ state }) => state === 'Draining'),
    // Several parts of a page ask, and they mount at different times.
    staleTime: 5_000,
  });

/** The stops in force for a target, or all of them. None if they can't be loaded: the backend enforces them anyway. */
export const useActiveStops = (target?: StopTarget): EmergencyStop[] =>
  (useStops().data?.items ?? []).filter(
    ({ state, scope }) =>
      state !== 'Released' && (!target || covers(scope, target)),
  );

const covers = (scope: EmergencyStop['scope'], target: StopTarget) =>
  (!scope.cluster || scope.cluster === target.cluster) &&
  (!scope.namespace || scope.namespace === target.namespace) &&
  (!scope.pipeline || scope.pipeline === target.pipeline?.name);

/** Shows a stop that the user has changed at once: another replica may still answer with the old state. */
export function useStoreStop(): (stop: EmergencyStop) => void {
  const client = useQueryClient();
  return stop => {
    void client.cancelQueries({ queryKey: KEY });
    client.setQueryData<EmergencyStopList>(
      KEY,
      list =>
        list && {
          ...list,
          items: [stop, ...list.items.filter(({ id }) => id !== stop.id)],
        },
    );
  };
}
