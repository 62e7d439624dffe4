import type {
  GateDecision,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { WorkloadSeals } from '../core/domain/workload/seals/WorkloadSeals';
import type { SealScope } from '../core/domain/workload/seals/Sealer';
import { TEST_PLACE, TEST_SEALER } from './testSealer';

/** A waiting gate with a valid seal for `scope`. */
export function aGate(
  overrides: Partial<Omit<WorkloadGate, 'terms' | 'mac'>> & {
    terms?: Partial<WorkloadGate['terms']>;
    scope?: SealScope;
  } = {},
): WorkloadGate {
  const { terms, scope = TEST_PLACE, ...rest } = overrides;
  const gate = {
    name: 'suspend-gate',
    nodeId: 'competitors-1-1002',
    workflowUid: 'workflow-uid-1',
    attempt: 1,
    openedAt: '2026-11-23T12:05:00Z',
    deadline: '2026-11-23T12:35:00Z',
    evidenceDigest: `sha256:${'a'.repeat(64)}`,
    terms: {
      mode: 'PolicyThenManual' as const,
      approvers: ['group:default/risk'],
      requiredApprovals: 1,
      allowSelfApproval: false,
      onTimeout: 'Reject' as const,
      threshold: '0.95',
      opaPolicy: 'strict' as const,
      requester: 'user:default/ada',
      ...terms,
    },
    ...rest,
  };
  return { ...new WorkloadSeals(TEST_SEALER, scope).sealGate(gate), ...rest };
}

/** A sealed decision at `gate`. By default, user:default/grace approves. */
export function aDecision(
  gate: WorkloadGate,
  overrides: Partial<Omit<GateDecision, 'mac'>> & { scope?: SealScope } = {},
): GateDecision {
  const { scope = TEST_PLACE, ...rest } = overrides;
  const by = rest.by ?? 'user:default/grace';
  return new WorkloadSeals(TEST_SEALER, scope).sealDecision(gate, {
    id: `decision-${by}`,
    by,
    decision: 'approve',
    evidenceDigest: gate.evidenceDigest,
    at: '2026-11-23T12:10:00Z',
    ...rest,
  });
}
