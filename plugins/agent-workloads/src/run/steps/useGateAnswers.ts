import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  formatAnswers,
  getSuppliedAnswers,
} from '../../gate/decision/suppliedAnswers';
import { useText } from '../../shared/hooks/useText';
import { useWorkloadAtAttempt } from '../../shared/hooks/useWorkload';

/** The supplied outputs that each gate of an attempt ended with, as a line of text by node ID. */
export function useGateAnswers(
  workload: WorkloadDetail,
  attempt: number,
): ReadonlyMap<string, string> {
  const t = useText();
  const gates = useWorkloadAtAttempt(workload, attempt).data?.gateHistory ?? [];
  return new Map(
    gates.flatMap(gate => {
      const answers = getSuppliedAnswers(gate, gate.outcome);
      return answers ? [[gate.nodeId, formatAnswers(t, answers)] as const] : [];
    }),
  );
}
