import type {
  GateView,
  ProposedAction,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useLiveQuery, useServerQuery } from '../shared/useServerQuery';
import { isOnItsWay } from './early';

/** Everything about a gate, live. */
export function useDossier(
  workload: WorkloadDetail,
  { attempt, nodeId, workflowUid }: GateView,
) {
  return useLiveQuery(
    ['gate', workflowUid, nodeId],
    (api, options) => api.getGate(workload, { attempt, nodeId }, options),
    {
      concerns: changed => changed === workload.uid,
      isWaiting: ({ gate, actions }) =>
        gate.state === 'Waiting' || actions.some(isOnItsWay),
    },
  );
}

/** The actions at the same gate in the attempt before, as approvers changed them. Undefined if it did not get there. */
export function usePreviousActions(
  workload: WorkloadDetail,
  { attempt: current, name, workflowUid }: GateView,
): readonly ProposedAction[] | undefined {
  const attempt = current - 1;
  const { data } = useServerQuery(
    ['actions before', workflowUid, name],
    async (api, options) => {
      const before = await api.getWorkload(workload, { attempt, ...options });
      const gate = before.gateHistory.find(one => one.name === name);
      if (!gate) return null;
      const { nodeId } = gate;
      const { isReadable, actions } = await api.getGate(
        workload,
        { attempt, nodeId },
        options,
      );
      return isReadable
        ? actions.map(({ proposed, runs }) => runs ?? proposed)
        : null;
    },
    { enabled: attempt > 0 },
  );
  return data ?? undefined;
}
