import type {
  AgentWorkloadStatus,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { NewCondition } from '../conditions';
import type { EvidenceCheck } from '../../gate/evidence';
import type { OpenGate } from '../../gate/gateStates';

const CONDITION_TYPE = 'EvidenceChanged';

/** Builds the condition `EvidenceChanged`. It turns False when the evidence matches again. */
export function buildEvidenceChangedCondition(
  observed: readonly OpenGate[],
  {
    gates,
    status,
  }: { gates: readonly WorkloadGate[]; status: AgentWorkloadStatus },
): NewCondition[] {
  const changed = gates.filter(
    gate => gate.state === 'Waiting' && gate.evidenceChanged,
  );
  if (changed.length > 0)
    return [
      {
        type: CONDITION_TYPE,
        status: 'True',
        reason: 'EvidenceChanged',
        message: changed
          .map(gate => {
            const observedGate = observed.find(
              ({ nodeId }) => nodeId === gate.nodeId,
            );
            return describeEvidenceChange(gate, observedGate?.check);
          })
          .join('; '),
      },
    ];
  const before = status.conditions?.find(({ type }) => type === CONDITION_TYPE);
  const matchesAgain = observed.some(({ check }) => check?.kind === 'same');
  if (before?.status !== 'True' || !matchesAgain) return [];
  return [
    {
      type: CONDITION_TYPE,
      status: 'False',
      reason: 'EvidenceUnchanged',
      message: 'The evidence has not changed since the gate opened',
    },
  ];
}

/** The status message for a run that ended by itself, before the controller could terminate it. */
export function describeChangeAfterApproval({
  name,
}: Pick<WorkloadGate, 'name'>): string {
  return `The evidence changed after the approval at the gate ${name}. Check what the later steps did`;
}

/** The status message for a gate whose evidence changed. */
export function describeEvidenceChange(
  { name }: Pick<WorkloadGate, 'name'>,
  check: EvidenceCheck | undefined,
): string {
  const what = check?.kind === 'changed' ? check.what : 'its evidence';
  return `Gate ${name} can’t be approved, because ${what} changed after it opened. Reject it, or undo the change`;
}
