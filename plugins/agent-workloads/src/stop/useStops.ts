import { useApi } from '@backstage/core-plugin-api';
import {
  type EmergencyStop,
  type EmergencyStopList,
  type EmergencyStopRequest,
  type HeldApprovalPage,
  type RevocationRequest,
  type WorkloadPage,
  STOPS_SIGNAL_UID,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { agentWorkloadsApiRef } from '../api';
import {
  followShown,
  type ServerQuery,
  useInvalidateOnChange,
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
const HELD_KEY = 'held approvals';

export const useStops = (): ServerQuery<EmergencyStopList> =>
  useLiveQuery(KEY, (api, options) => api.listEmergencyStops(options), {
    isAffectedBy: uid => uid === STOPS_SIGNAL_UID,
    isList: true,
    poll: 'stops',
    isWaiting: ({ items }) => items.some(({ state }) => state === 'Draining'),
    // Several parts of a page ask, and they mount at different times.
    staleTime: 5_000,
  });

export const covers = (
  { scope, callers = [] }: EmergencyStop,
  target: StopTarget,
): boolean =>
  (!scope.cluster || scope.cluster === target.cluster) &&
  (!scope.namespace || scope.namespace === target.namespace) &&
  (!scope.pipeline ||
    [scope.pipeline, ...callers].some(name => name === target.pipeline?.name));

/** The stops in force for a target, or all of them. None if they can't be loaded: the backend enforces them anyway. */
export const useActiveStops = (target?: StopTarget): EmergencyStop[] =>
  (useStops().data?.items ?? []).filter(
    stop => stop.state !== 'Released' && (!target || covers(stop, target)),
  );

/** The stops in force that cover all of a scope. */
export const listWiderStops = (
  stops: readonly EmergencyStop[],
  { pipeline, ...place }: EmergencyStop['scope'],
): EmergencyStop[] =>
  stops.filter(
    stop =>
      stop.state !== 'Released' &&
      covers(stop, {
        ...place,
        ...(pipeline && { pipeline: { name: pipeline } }),
      }),
  );

/** One page of the runs that a stop ended. They and its held approvals reload when the stop changes. */
export function useStoppedRuns(
  stop: EmergencyStop,
  cursor?: string,
): ServerQuery<WorkloadPage> {
  useInvalidateOnChange(stop, 'stopped runs', HELD_KEY);
  return useLiveQuery(
    ['stopped runs', stop.id, cursor],
    (api, options) =>
      api.listStoppedWorkloads(stop.id, { cursor, limit: 100 }, options),
    followShown(({ items }) => items),
  );
}

/** One page of the approvals that a stop holds. */
export const useHeldApprovals = (
  id: string,
  query: { received?: boolean; cursor?: string; limit: number },
): ServerQuery<HeldApprovalPage> =>
  useLiveQuery([HELD_KEY, id, query], (api, options) =>
    api.listHeldApprovals(id, query, options),
  );

export function useStopControl(): {
  create(request: EmergencyStopRequest): Promise<EmergencyStop>;
  release(id: string): Promise<EmergencyStop>;
  revoke(id: string, request: RevocationRequest): Promise<void>;
} {
  const api = useApi(agentWorkloadsApiRef);
  const client = useQueryClient();
  const updateCache = (stop: EmergencyStop) => {
    // A poll that is under way may answer with the old state.
    void client.cancelQueries({ queryKey: KEY });
    client.setQueryData<EmergencyStopList>(
      KEY,
      list =>
        list && {
          ...list,
          items: [stop, ...list.items.filter(({ id }) => id !== stop.id)],
        },
    );
    return stop;
  };
  return {
    create: request => api.createEmergencyStop(request).then(updateCache),
    release: id => api.releaseEmergencyStop(id).then(updateCache),
    async revoke(id, request) {
      await api.revokeHeldApprovals(id, request);
      await client.invalidateQueries({ queryKey: [HELD_KEY] });
    },
  };
}
