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
import {
  NO_VERDICT_CODE,
  type GateEvaluation,
} from '../policy/GateEvaluationStore';
import type { ReconcilerPorts } from './ports';
import { listTraitsToRecord } from './recordGateEvaluations';
import { isBypassOfAttempt } from '../domain/gate/isBypassOfAttempt';
import { isImportedRun } from '../domain/workload/externalRun';

type Outcome = Pick<RecordedResolution, 'by' | 'at' | 'selection'> & {
  state: GateEvaluation['outcome'];
  isBypassed?: boolean;
};
type RecordedGate = Exclude<ObservedGate, { state: 'opening' }>;

/**
 * Adds the decisions that `recordGateEvaluations` misses to the decided gates: those under a stop, those without an
 * answer from the policy, and those from right before a crash. It also adds every bypass.
 */
export async function recordUnevaluatedGates(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
  status: AgentWorkloadStatus,
): Promise<void> {
  // Its gates were passed in Argo before anybody expected Backstage to decide.
  if (isImportedRun(observed.workload, status.finishedAt)) return;
  for (const gate of observed.gates) {
    const next = status.gates?.find(({ nodeId }) => nodeId === gate.nodeId);
    if (!next || gate.state === 'forged') continue;
    const outcome =
      findBypass(observed, gate, next) ??
      (gate.state === 'opening' ? undefined : findOutcome(gate, next));
    if (!outcome) continue;
    const record = gate.state === 'opening' ? next : gate.record;
    await recordOutcome(ports, observed, record, outcome).catch(error => {
      // Once the status shows a bypass, no later reconcile would record it.
      if (outcome.isBypassed) throw error;
      ports.logger.warn('Failed to record decided gate', {
        gate: gate.nodeId,
        error: stringifyError(error),
      });
    });
  }
}

/** Adds the decisions of an attempt whose end the database has lost. Without their evidence, they approve no pipeline's steps. */
export async function recordRebuiltGates(
  { gateEvaluations }: Pick<ReconcilerPorts, 'gateEvaluations'>,
  observed: ObservedWorkload,
): Promise<void> {
  const { workload, spec, seals, run, kind } = observed;
  if (isImportedRun(workload, workload.status?.finishedAt)) return;
  const { clusterUid, namespace } = seals.scope;
  const pipeline = spec.orchestration.workflowTemplateRef.name;
  for (const gate of observed.gates) {
    if (gate.state === 'opening' || gate.state === 'forged') continue;
    const { record } = gate;
    const outcome = isBypassOfAttempt(record, run ?? {})
      ? toBypass(gate, record)
      : (getResolution(gate) ?? toRejection(gate));
    if (!outcome || (await gateEvaluations.hasEnded(record))) continue;
    const input = buildInputWithoutEvidence(observed, record);
    await gateEvaluations.addRebuilt(
      clusterUid,
      { namespace, pipeline },
      {
        ...toEvaluation(observed, record, outcome, input),
        pipelineDigest: undefined,
        isConnected: kind.usesConnection || undefined,
      },
      listTraitsToRecord(run, record),
    );
  }
}

/** A bypass that the status doesn't show yet. One from before a retry is already recorded. */
function findBypass(
  { run }: ObservedWorkload,
  gate: ObservedGate,
  next: WorkloadGate,
): Outcome | undefined {
  const isKnown = gate.state !== 'opening' && gate.record.state === 'Bypassed';
  if (isKnown || !isBypassOfAttempt(next, run ?? {})) return undefined;
  return toBypass(gate, next);
}

function toBypass(gate: ObservedGate, next: WorkloadGate): Outcome {
  const rejection = findRejection(gate);
  return {
    isBypassed: true,
    state: rejection ? 'Rejected' : 'Bypassed',
    by: rejection ? [rejection.by] : [],
    at: next.resolvedAt ?? next.openedAt,
  };
}

/** The outcome of a gate, from when it is final until the status shows that the gate has ended. */
function findOutcome(
  gate: RecordedGate,
  next: WorkloadGate,
): Outcome | undefined {
  if (gate.record.state !== 'Waiting') return undefined;
  const resolution = getResolution(gate);
  if (resolution || next.state === 'Waiting') return resolution;
  return toRejection(gate);
}

function toRejection(gate: RecordedGate): Outcome | undefined {
  const rejection = findRejection(gate);
  return (
    rejection && { state: 'Rejected', by: [rejection.by], at: rejection.at }
  );
}

async function recordOutcome(
  { gateEvaluations }: ReconcilerPorts,
  observed: ObservedWorkload,
  record: WorkloadGate,
  outcome: Outcome,
): Promise<void> {
  const { run, spec, seals } = observed;
  const { clusterUid, namespace } = seals.scope;
  if (!outcome.isBypassed && (await gateEvaluations.hasEnded(record))) return;
  // An approval that waits is checked again with this input, so it must be the real one.
  const input =
    outcome.state === 'Approved'
      ? (await gateEvaluations.getRecorded(record))?.input
      : buildInputWithoutEvidence(observed, record);
  if (!input) return;
  const pipeline = spec.orchestration.workflowTemplateRef.name;
  await gateEvaluations.add(
    clusterUid,
    { namespace, pipeline },
    toEvaluation(observed, record, outcome, input),
    listTraitsToRecord(run, record),
  );
}

function toEvaluation(
  { run, seals }: ObservedWorkload,
  record: WorkloadGate,
  outcome: Outcome,
  input: GateEvaluation['input'],
): GateEvaluation {
  const { workloadUid } = seals.scope;
  const { workflowUid, nodeId, openedAt } = record;
  const node = run?.nodes[nodeId];
  return {
    workloadUid,
    workflowUid,
    nodeId,
    openedAt,
    pipelineDigest: run?.getStepsDigest(record) ?? record.pipelineDigest,
    input,
    at: outcome.at,
    by: outcome.by,
    byPolicy: outcome.by.includes(POLICY_ACTOR),
    outcome: outcome.state,
    isBypassed: outcome.isBypassed,
    answers: getSuppliedAnswers(record, outcome),
    title: node && formatNodeTitle(run.name, node.name),
    rule: NO_VERDICT_CODE,
    // A placeholder: the queries that need a verdict leave out this rule.
    platform: { verdict: 'review', reasons: [] },
  };
}
