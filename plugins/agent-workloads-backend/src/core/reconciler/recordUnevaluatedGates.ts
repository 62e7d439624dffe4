import type {
  AgentWorkloadStatus,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import { buildInputWithoutEvidence } from '../domain/workload/gates/buildPolicyInput';
import { POLICY_ACTOR } from '../domain/actions/actionRecords';
import {
  findRejection,
  getResolution,
  type ObservedGate,
} from '../domain/gate/gateStates';
import {
  getSuppliedAnswers,
  type RecordedResolution,
} from '../domain/gate/resolution';
import { formatNodeTitle } from '../domain/argo/nodes/formatNodeTitle';
import type { ObservedWorkload } from '../domain/workload/observed';
import { NO_VERDICT_CODE } from '../policy/GateEvaluationStore';
import type { ReconcilerPorts } from './ports';

type Outcome = Pick<RecordedResolution, 'state' | 'by' | 'at' | 'selection'> & {
  isBypassed?: boolean;
};
type RecordedGate = Exclude<ObservedGate, { state: 'opening' }>;

/**
 * Adds the decisions that `recordGateEvaluations` misses to the decided gates: those under a stop, those without an
 * answer from the policy, those that Argo overtook, and those from right before a crash.
 */
export async function recordUnevaluatedGates(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
  status: AgentWorkloadStatus,
): Promise<void> {
  for (const gate of observed.gates) {
    if (gate.state === 'opening' || gate.state === 'forged') continue;
    const next = status.gates?.find(({ nodeId }) => nodeId === gate.nodeId);
    const outcome = next && findOutcome(gate, next);
    if (!outcome) continue;
    const isBypassed =
      next.state === 'Bypassed' && outcome.state === 'Rejected';
    await recordOutcome(ports, observed, gate, {
      ...outcome,
      isBypassed,
    }).catch(error =>
      ports.logger.warn('Failed to record decided gate', {
        gate: gate.nodeId,
        error: stringifyError(error),
      }),
    );
  }
}

/** The outcome of a gate, from when it is final until the status shows that the gate has ended. */
function findOutcome(
  gate: RecordedGate,
  next: WorkloadGate,
): Outcome | undefined {
  if (gate.record.state !== 'Waiting') return undefined;
  const resolution = getResolution(gate);
  if (resolution || next.state === 'Waiting') return resolution;
  const rejection = findRejection(gate);
  return (
    rejection && { state: 'Rejected', by: [rejection.by], at: rejection.at }
  );
}

async function recordOutcome(
  { gateEvaluations }: ReconcilerPorts,
  observed: ObservedWorkload,
  { record }: RecordedGate,
  outcome: Outcome,
): Promise<void> {
  const { run, spec, seals } = observed;
  const { clusterUid, namespace, workloadUid } = seals.scope;
  const { workflowUid, nodeId, openedAt, pipelineDigest } = record;
  if (!outcome.isBypassed && (await gateEvaluations.hasEnded(record))) return;
  // An approval that waits is checked again with this input, so it must be the real one.
  const input =
    outcome.state === 'Approved'
      ? await gateEvaluations.getInput(record)
      : buildInputWithoutEvidence(observed, record);
  if (!input) return;
  const pipeline = spec.orchestration.workflowTemplateRef.name;
  const node = run?.nodes[nodeId];
  await gateEvaluations.add(
    clusterUid,
    { namespace, pipeline },
    {
      workloadUid,
      workflowUid,
      nodeId,
      openedAt,
      pipelineDigest,
      input,
      at: outcome.at,
      by: outcome.by,
      byPolicy: outcome.by.includes(POLICY_ACTOR),
      outcome: outcome.state,
      isBypassed: outcome.isBypassed,
      answers: getSuppliedAnswers(record, outcome),
      title: node && formatNodeTitle(run.name, node.name),
      rule: NO_VERDICT_CODE,
      // Earlier versions, which may share the database, need one.
      platform: { verdict: 'review', reasons: [] },
    },
  );
}
