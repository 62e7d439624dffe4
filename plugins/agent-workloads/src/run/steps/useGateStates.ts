import { useMemo } from 'react';
import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useWorkloadAtAttempt } from '../../shared/hooks/useWorkload';
import type { GateStates } from './stepStates';

/** How the gates of an attempt ended. Argo's steps only say succeeded or failed. */
export function useGateStates(
  workload: WorkloadDetail,
  attempt: number,
): GateStates {
  const gates = useWorkloadAtAttempt(workload, attempt).data?.gateHistory;
  return useMemo(
    () =>
      new Map(gates?.map(gate => [gate.nodeId, gate.standing ?? gate.state])),
    [gates],
  );
}
