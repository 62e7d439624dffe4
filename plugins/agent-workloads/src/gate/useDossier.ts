import type {
  GateView,
  Proposal,
  Selection,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  useInvalidateOnChange,
  useLiveQuery,
  useServerQuery,
} from '../shared/hooks/useServerQuery';
import { isRunningEarly } from './proposal/early';

/** Loads a gate's details, and keeps them up to date. */
export function useDossier(
  workload: WorkloadDetail,
  { attempt, nodeId, workflowUid, state }: GateView,
) {
  const query = useLiveQuery(
    ['gate', workflowUid, nodeId],
    (api, options) => api.getGate(workload, { attempt, nodeId }, options),
    {
      isAffectedBy: changed => changed === workload.uid,
      // A waiting gate names the newer runs of its template.
      poll: state === 'Waiting' ? 'main' : 'rest',
      isWaiting: ({ gate, actions }, hasSignals) =>
        (gate.state === 'Waiting' && !hasSignals) ||
        actions.some(isRunningEarly),
    },
  );
  // In case a signal was lost.
  useInvalidateOnChange(query.data?.gate.state, 'workload');
  return query;
}

/**
 * The proposal at the same gate in the attempt before: as approvers changed it, or else with the changes that they sent
 * back as `requested`. Undefined if that attempt did not get there.
 */
export function usePreviousProposal(
  workload: WorkloadDetail,
  { attempt: current, name, workflowUid }: GateView,
): (Proposal & { requested?: Selection }) | undefined {
  const attempt = current - 1;
  const { data } = useServerQuery(
    ['actions before', workflowUid, name],
    async (api, options) => {
      const before = await api.getWorkload(workload, { attempt, ...options });
      const gate = before.gateHistory.find(one => one.name === name);
      if (!gate) return null;
      const { nodeId } = gate;
      const { isReadable, actions, questions } = await api.getGate(
        workload,
        { attempt, nodeId },
        options,
      );
      if (!isReadable) return null;
      // A parallel gate can have sent the same proposal back.
      const sentBack = before.gateHistory.find(
        ({ outcome, proposalDigest }) =>
          outcome?.sentBack && proposalDigest === gate.proposalDigest,
      );
      const requested = sentBack?.outcome?.selection;
      return {
        actions: actions.map(({ proposed, runs }) =>
          requested ? proposed : (runs ?? proposed),
        ),
        questions,
        requested,
      };
    },
    { enabled: attempt > 0 },
  );
  return data ?? undefined;
}
