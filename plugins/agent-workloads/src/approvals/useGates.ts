import type {
  DecidedGate,
  NodeView,
  ShownGateState,
  WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { SuspendDetails } from '../gate/context/plainGate';
import type { ListFilters } from '../list/listFilters';
import {
  followShown,
  type ServerQuery,
  useLiveQuery,
  useServerQuery,
} from '../shared/hooks/useServerQuery';
import type { ChosenGate } from './approvable';

/** Whoever lists approvals must not miss those with changes. */
const toShownStates = (outcome: ShownGateState): ShownGateState[] =>
  outcome === 'Approved' ? [outcome, 'Changed'] : [outcome];

/** A page of the gates that ended. */
export function useDecidedGates({
  cursor,
  cluster,
  namespace,
  pipeline,
  by,
  outcome,
  text,
}: ListFilters) {
  const query = {
    cursor,
    cluster,
    namespace,
    pipeline,
    by,
    shown: outcome && toShownStates(outcome),
    q: text || undefined,
    withRuns: true,
  };
  return useLiveQuery(
    ['decided gates', query],
    (api, options) => api.listDecidedGates(query, options),
    followShown<{ items: DecidedGate[] }>(({ items }) => items),
  );
}

/** Loads the gates of connected runs again, because what follows them changes as other branches end. */
export function useCurrentGates(
  gates: readonly ChosenGate[],
): ServerQuery<Array<ChosenGate & { suspend?: SuspendDetails }>> {
  const ids = gates.map(({ workload, gate }) => [workload.uid, gate.nodeId]);
  return useServerQuery(['current gates', ids], (api, options) =>
    Promise.all(
      gates.map(async chosen => {
        const { workload } = chosen;
        if (!workload.connection) return chosen;
        const ref = { attempt: workload.attempt, nodeId: chosen.gate.nodeId };
        const { gate, context } = await api.getGate(workload, ref, options);
        return { ...chosen, gate, suspend: context?.suspend };
      }),
    ),
  );
}

/** Loads the graph of a waiting run. */
export function useWaitingNodes(
  workload: WorkloadSummary,
): NodeView[] | undefined {
  const { uid, attempt } = workload;
  return useServerQuery(['waiting nodes', uid, attempt], (api, options) =>
    api.getAttempt(workload, attempt, options),
  ).data?.nodes;
}
