import type {
  GateDecision,
  GateTerms,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ActionRecord } from '../actions/actionRecords';
import type { ArgoNode } from '../run/argo';
import { toKubeTimestamp } from '../time';
import type { Run } from '../run/readWorkflow';
import { type EvidenceCheck, type EvidenceReadResult } from './evidence';
import type { GateOutcome, PolicyEvaluationResult } from './evaluateGate';
import type { NodeResolution, RecordedResolution } from './resolution';
import type { OtherGate } from './sharedActions';
import type { VerifiedGate, WorkloadSeals } from '../seals/WorkloadSeals';

/** A gate of the current attempt: Argo's node, and the backend's records with their seals checked. */
export interface ObservedGate {
  nodeId: string;
  /** Undefined if the run no longer has it. */
  node?: ArgoNode;
  /** The record in the status. Its seal may be invalid. */
  record?: WorkloadGate;
  /** True if the record's seal is valid. */
  trusted: boolean;
  /** Decisions with a valid seal. */
  decisions: GateDecision[];
  /** The outcome, if its seal is valid. The controller records it before the node ends. */
  resolution?: RecordedResolution;
  /** How the controller ended the node, from the node's sealed message. */
  ended?: NodeResolution;
  /** True if the run's steps changed after the gate opened. */
  pipelineChanged: boolean;
  /** Messages about invalid seals. */
  tampered: string[];
  /** The evidence of a gate that is about to open. */
  openingEvidence?: EvidenceReadResult;
  /** The record that this reconcile creates for a gate without one. */
  opened?: WorkloadGate;
  /** Whether the evidence is still the same, if this reconcile may resolve the gate. */
  check?: EvidenceCheck;
  /**
   * The actions that the action runner executes, early or after the approval. The node waits for them. Empty until it
   * starts.
   */
  actionRecords?: readonly ActionRecord[];
  /** Other gates that show some of the same actions. `actionRecords` includes what they recorded for those. */
  otherGates?: readonly OtherGate[];
  /** The diff among the evidence, once approvers have sent the gate back. */
  sentBackDiff?: Buffer;
  /** The policy's result in this reconcile. */
  verdict?: PolicyEvaluationResult;
  /** Set if the gate escalates in this reconcile. */
  escalation?: WorkloadGate['escalation'];
  /** The evaluation of a waiting gate in this reconcile. Absent if its record is forged. */
  outcome?: GateOutcome;
}

export interface ReadGatesOptions {
  /** Gate records of the workload, from all attempts. */
  records: readonly WorkloadGate[];
  run: Run | undefined;
  attempt: number;
  seals: WorkloadSeals;
}

/** Joins the nodes and the records of the attempt's gates. */
export function readGates(options: ReadGatesOptions): ObservedGate[] {
  const { run, attempt } = options;
  const records = options.records.filter(gate => gate.attempt === attempt);
  const nodes = run?.gates ?? [];
  const gates = nodes.map(node => {
    const record = records.find(
      gate => gate.nodeId === node.id && gate.workflowUid === run?.uid,
    );
    return observeGate(options, node, record);
  });
  const gone = records.filter(
    ({ nodeId, workflowUid }) =>
      !gates.some(
        ({ record }) =>
          record?.nodeId === nodeId && record.workflowUid === workflowUid,
      ),
  );
  return [
    ...gates,
    ...gone.map(record => observeGate(options, undefined, record)),
  ];
}

function observeGate(
  { run, attempt, seals }: ReadGatesOptions,
  node: ArgoNode | undefined,
  stored: WorkloadGate | undefined,
): ObservedGate {
  const verified: Partial<VerifiedGate> = stored ? seals.readGate(stored) : {};
  const { record, trusted = false, decisions = [], resolution } = verified;
  const nodeId = node?.id ?? record?.nodeId ?? '';
  const forged = (record?.decisions ?? []).filter(
    decision => !decisions.includes(decision),
  );
  const key = { workflowUid: run?.uid ?? '', nodeId, attempt };
  const ended = seals.readNodeMessage(key, node?.message);
  const name = node?.displayName ?? record?.name ?? nodeId;
  return {
    nodeId,
    node,
    record,
    trusted,
    decisions,
    resolution,
    ended,
    pipelineChanged:
      trusted &&
      run !== undefined &&
      record !== undefined &&
      !run.hasSameSteps(record),
    tampered: [
      ...(record && !trusted
        ? [`the record of gate ${name} has an invalid seal`]
        : []),
      ...(stored?.escalation !== record?.escalation
        ? [`the escalation of gate ${name} has an invalid seal`]
        : []),
      ...forged.map(
        ({ id, by }) =>
          `decision ${id} by ${by} at gate ${name} has an invalid seal`,
      ),
    ],
  };
}

/** True if Argo waits at the gate. */
export function isWaiting(gate: ObservedGate): boolean {
  return gate.node?.phase === 'Running';
}

/** True if the approval is final, and Argo waits only until the action runner has run its actions. */
export function isExecutingActions(gate: ObservedGate): boolean {
  return (
    isWaiting(gate) &&
    gate.record?.state === 'Approved' &&
    gate.resolution?.state === 'Approved'
  );
}

/** Approved gates of a run whose steps changed after the gate opened. */
export function listGatesWithChangedSteps({
  gates,
}: {
  gates: readonly ObservedGate[];
}): ObservedGate[] {
  return gates.filter(
    gate => gate.pipelineChanged && gate.ended?.state === 'Approved',
  );
}

/** Deadline of a gate, counted from when Argo opened it. */
export function computeGateDeadline(node: ArgoNode, seconds: number): string {
  const start = Date.parse(node.startedAt ?? '') || 0;
  return toKubeTimestamp(new Date(start + seconds * 1000));
}

/** The timestamp for a gate's next record. It preserves the order of the records despite clock skew between replicas. */
export function getNextRecordTime(
  decisions: readonly Pick<GateDecision, 'at'>[],
  now: Date,
): Date {
  const times = decisions.map(({ at }) => Date.parse(at) + 1);
  return new Date(Math.max(now.getTime(), ...times));
}

/** Creates the record of a gate that opens. Its terms, times and digests never change afterwards. */
export function createGateRecord(options: {
  run: Run;
  node: ArgoNode;
  attempt: number;
  terms: GateTerms;
  deadline: string;
  evidenceDigest: string;
  proposalDigest?: string;
  doneBefore?: string;
  seals: WorkloadSeals;
}): WorkloadGate {
  const { run, node, attempt, terms } = options;
  const { evidenceDigest, proposalDigest, doneBefore } = options;
  return options.seals.sealGate({
    name: node.displayName,
    nodeId: node.id,
    workflowUid: run.uid,
    attempt,
    openedAt: node.startedAt ?? run.createdAt,
    deadline: options.deadline,
    terms,
    evidenceDigest,
    ...(proposalDigest && { proposalDigest }),
    ...(doneBefore && { doneBefore }),
    pipelineDigest: run.pipelineDigest,
  });
}
