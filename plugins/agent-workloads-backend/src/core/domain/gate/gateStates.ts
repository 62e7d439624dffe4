import type {
  WorkloadGate,
  GateDecision,
  GateState,
  GateTerms,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { NodeResolution, RecordedResolution } from './resolution';
import type { ArgoNode } from '../argo/types';
import type { EvidenceCheck, EvidenceReadResult } from './evidence';
import type { ActionRecord } from '../actions/actionRecords';
import type { OtherGate } from './sharedActions';
import {
  getEffectiveVotes,
  type GateOutcome,
  type PolicyEvaluationResult,
} from './evaluateGate';
import type { RevisedFields } from './revision';
import type { Run } from '../run/Run';

/**
 * A gate of the current attempt, from Argo's node and the record in the status. `classifyGates` decides its state once in
 * each reconcile. README.md has the diagram.
 */
export type ObservedGate =
  | OpeningGate
  | WaitingGate
  | ResolvingGate
  | ExecutingGate
  | EndedGate
  | MissingGate
  | ForgedGate;

/** How a gate ended before its run was retried, or how a retry in Argo bypassed it. */
export interface InheritedOutcome {
  state: GateState;
  reason: string;
  at?: string;
  /** Undefined if the archive no longer has them. */
  terms?: GateTerms;
}

interface AnyGate {
  nodeId: string;
  /** How the controller ended the node, from its sealed message. Argo Server sets that before it ends the node. */
  nodeResolution: NodeResolution | undefined;
  inherited?: InheritedOutcome;
  /** Messages about invalid seals. */
  tampered: string[];
}

interface RecordedGate extends AnyGate {
  record: WorkloadGate;
  /** What the gate opened with, if `record` has the values of a revision. The status must keep it. */
  frozen?: RevisedFields;
  /** Only those with a valid seal. */
  decisions: GateDecision[];
  /** True if the run's steps changed after the gate opened. */
  pipelineChanged: boolean;
}

interface GateWithActions extends RecordedGate {
  node: ArgoNode;
  /** Whether the evidence is still the same. Absent if it wasn't read, and then the gate can't be approved or resumed. */
  check?: EvidenceCheck;
  /** What the action runner has got, early or after the approval. It includes the shared actions of `otherGates`. */
  actionRecords: readonly ActionRecord[];
  /** Other gates that show some of the same actions. */
  otherGates: readonly OtherGate[];
}

/** Argo has the node, and the status has no record yet. */
export interface OpeningGate extends AnyGate {
  state: 'opening';
  node: ArgoNode;
  evidence?: EvidenceReadResult;
  /** The record that this reconcile creates, and what it waits for. */
  opened?: { record: WorkloadGate; outcome: GateOutcome };
}

/** Policy and people decide. */
export interface WaitingGate extends GateWithActions {
  state: 'waiting';
  verdict?: PolicyEvaluationResult;
  /** Set if the gate escalates in this reconcile. */
  escalation?: WorkloadGate['escalation'];
  outcome?: GateOutcome;
}

/** The status has the outcome, so no decision counts any more. A stop or changed evidence still withdraws an approval. */
export interface ResolvingGate extends GateWithActions {
  state: 'resolving';
  resolution: RecordedResolution;
  /** The diff among the evidence, if approvers sent the gate back. */
  sentBackDiff?: Buffer;
}

/** The approval is final, and Argo waits until the action runner has run its actions. */
export interface ExecutingGate extends GateWithActions {
  state: 'executing';
  resolution: RecordedResolution;
}

/** Argo no longer waits. */
export interface EndedGate extends RecordedGate {
  state: 'ended';
  node: ArgoNode;
  resolution: RecordedResolution | undefined;
  /** True if an output or an answer that the approval covers has another value now. */
  outputsChanged: boolean;
}

/** The run is gone, has no such node, or its nodes are unreadable. In the last case, the gate may still wait. */
export interface MissingGate extends RecordedGate {
  state: 'missing';
  resolution: RecordedResolution | undefined;
  escalation?: WorkloadGate['escalation'];
}

/** The record's seal is invalid, so it approves nothing. The parts with a valid seal of their own are kept. */
export interface ForgedGate extends RecordedGate {
  state: 'forged';
  node: ArgoNode | undefined;
  resolution: RecordedResolution | undefined;
}

/** A gate with a valid record, at which Argo waits. */
export type OpenGate = WaitingGate | ResolvingGate | ExecutingGate;

export function isOpenGate(gate: ObservedGate): gate is OpenGate {
  return (
    gate.state === 'waiting' ||
    gate.state === 'resolving' ||
    gate.state === 'executing'
  );
}

/** True if Argo waits at the gate, whatever its record says. */
export function isNodeRunning(gate: ObservedGate): boolean {
  return gate.state !== 'missing' && gate.node?.phase === 'Running';
}

/** The outcome that an earlier reconcile sealed. */
export function getResolution(
  gate: ObservedGate,
): RecordedResolution | undefined {
  return 'resolution' in gate ? gate.resolution : undefined;
}

/** The vote that rejects a gate or sends it back, even if the controller hasn't acted on it. */
export function findRejection(gate: ObservedGate): GateDecision | undefined {
  return gate.state === 'opening' || gate.state === 'forged'
    ? undefined
    : getEffectiveVotes({ ...gate.record, decisions: gate.decisions }).veto;
}

/** True if actions may have run, so that nothing withdraws the approval any more. */
export function isApprovalFinal(gate: ObservedGate): boolean {
  return (
    'resolution' in gate &&
    gate.record.state === 'Approved' &&
    gate.resolution?.state === 'Approved'
  );
}

/** What has changed since the controller let the run pass a gate. `outputs` includes the gate's answers. */
export function listChangesAfterApproval({
  gates,
}: {
  gates: readonly ObservedGate[];
}): Array<{ gate: WorkloadGate; what: 'steps' | 'outputs' }> {
  return gates.flatMap(gate => {
    if (gate.state === 'opening') return [];
    const changes: Array<'steps' | 'outputs'> = [];
    if (gate.pipelineChanged && gate.nodeResolution?.state === 'Approved')
      changes.push('steps');
    if (gate.state === 'ended' && gate.outputsChanged) changes.push('outputs');
    return changes.map(what => ({ gate: gate.record, what }));
  });
}

/** True if the status records that the evidence changed after the approval. It still does if the change was undone. */
export function hasChangedAfterApproval({
  state,
  evidenceChanged = false,
}: WorkloadGate): boolean {
  return evidenceChanged && (state === 'Approved' || state === 'Answered');
}

/** False if a rejection fails only the gate's node, so that a rollback and other branches can run. */
export function doesRejectionStopRun(run: Run, nodeId: string): boolean {
  return run.suspends.get(nodeId)?.next?.rejectStopsRun ?? true;
}

/** True if the controller has failed a gate whose rejection ends the run. */
export function isRunRejected({
  run,
  gates,
}: {
  run?: Run;
  gates: readonly ObservedGate[];
}): boolean {
  return gates.some(
    gate =>
      run &&
      gate.nodeResolution &&
      gate.state !== 'missing' &&
      gate.node?.phase === 'Failed' &&
      doesRejectionStopRun(run, gate.nodeId),
  );
}
