import {
  NO_DEADLINE,
  type StepResult,
  type StopRequest,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { GateValues } from '../../core/api/artifacts/showGateValues';
import type { Revocation } from '../../core/api/views/findRevocation';
import { toDecisionView } from '../../core/api/views/toGateView';
import type { ActionRecord } from '../../core/domain/actions/actionRecords';
import type { Proposal } from '../../core/domain/contract/proposal';
import { canonicalJson, sha256Hex } from '../../core/domain/digest';
import { serializeApprovedFile } from '../../core/domain/gate/buildApprovedFiles';
import { getCurrentDeadline } from '../../core/domain/gate/deadlines';
import { buildDossier } from '../../core/domain/gate/dossier';
import type { Evidence } from '../../core/domain/gate/evidence';
import {
  getSuppliedAnswers,
  type RecordedResolution,
} from '../../core/domain/gate/resolution';
import { toKubeTimestamp } from '../../core/domain/time';

/** A change that old readers would misunderstand needs a new version. */
export const PREDICATE_TYPE = 'https://agent-workloads.io/attestation/gate/v1';

/** Verifiers refuse statements about more files. */
const MAX_SUBJECTS = 1024;

/** A file that the statement is about. */
export interface Subject {
  name: string;
  digest: { sha256: string };
}

/** What the backend can prove about a closed gate. */
export interface GateStatementInput {
  workload: { cluster: string; namespace: string; name: string; uid: string };
  /** Contains only what the backend sealed. */
  gate: WorkloadGate;
  /** Undefined if the gate was cancelled or bypassed. */
  resolution: RecordedResolution | undefined;
  /** The sealed stop of the gate's attempt. */
  stop?: Pick<StopRequest, 'by' | 'at'>;
  revocation?: Revocation;
  proposal?: Proposal;
  /** The actions that the action runner ran. `approved.json` has their results. */
  actionRecords?: readonly ActionRecord[];
  /** Undefined if the archive has only part of it. Its digest is always known. */
  evidence?: Evidence;
  /** The files of the evidence. */
  files: readonly Subject[];
  /** Unsealed data, as the backend read it at signing time. */
  reported: {
    at: string;
    runFinishedAt?: string;
    /** Who chose what the attempt runs, besides its requester. */
    authors?: readonly string[];
    /** The gate's last evaluation. */
    policy?: { engine: string; revision?: string; verdict: string };
    cancellationReason?: string;
    bypassReason?: string;
    /** The creator comes from Argo's labels, and isn't verified. */
    external?: { workflowName: string; creator?: string };
    /** In a connected namespace, the masked values that the gate shows. */
    values?: GateValues;
    evidenceProblem?: string;
    results: readonly StepResult[];
    /** Ids of the actions that the rules allowed, and that the action runner started before the outcome. */
    early?: readonly string[];
  };
}

/** Builds the in-toto statement about a closed gate. */
export function buildGateStatement(facts: GateStatementInput) {
  const { workload, gate, resolution, evidence, files, reported } = facts;
  const { proposal, actionRecords } = facts;
  const text =
    resolution?.state === 'Approved' && !getSuppliedAnswers(gate, resolution)
      ? serializeApprovedFile({
          ...buildDossier({ ...gate, resolution }, proposal),
          actionRecords,
        })
      : undefined;
  return {
    _type: 'https://in-toto.io/Statement/v1',
    subject: [
      ...(text ? [toStatementSubject('approved.json', sha256Hex(text))] : []),
      toStatementSubject(
        'evidence.json',
        gate.evidenceDigest.replace('sha256:', ''),
      ),
      ...files,
    ].slice(0, MAX_SUBJECTS),
    predicateType: PREDICATE_TYPE,
    predicate: {
      workload,
      gate: {
        name: gate.name,
        nodeId: gate.nodeId,
        workflowUid: gate.workflowUid,
        attempt: gate.attempt,
        openedAt: gate.openedAt,
        ...describeDeadline(gate),
        terms: gate.terms,
        revision: gate.revision && {
          number: gate.revision.number,
          at: gate.revision.at,
          changes: gate.revision.changes,
        },
      },
      ...(evidence && { evidence }),
      decisions: (gate.decisions ?? []).map(decision => ({
        ...toDecisionView(decision, gate),
        rules: decision.rules,
      })),
      outcome: describeOutcome(facts),
      stop: facts.stop,
      revocation: facts.revocation,
      // With the keys in the order of the file, because older guides build the file from this.
      ...(text && { approved: JSON.parse(text) }),
      // Other JSON serializers format numbers differently, so verifiers need the exact text.
      files: {
        ...(text && { 'approved.json': text }),
        ...(evidence && { 'evidence.json': canonicalJson(evidence) }),
      },
      reported,
    },
  };
}

function describeOutcome({ gate, resolution, stop }: GateStatementInput) {
  if (!resolution && gate.state === 'Bypassed')
    return {
      state: 'Bypassed',
      by: [],
      at: gate.resolvedAt,
      outsideBackstage: true,
    };
  if (!resolution) {
    const by = stop ? [stop.by] : [];
    return { state: 'Cancelled', by, at: stop?.at ?? gate.resolvedAt };
  }
  const {
    mac: _mac,
    selection: _selection,
    actionVerdicts: _verdicts,
    ...outcome
  } = resolution;
  const answers = getSuppliedAnswers(gate, resolution);
  return answers ? { ...outcome, state: 'Answered', answers } : outcome;
}

/** The deadline that applied, and why it isn't the one that the gate opened with. */
function describeDeadline(gate: WorkloadGate) {
  const { deadline, escalation, extension } = gate;
  if (deadline === NO_DEADLINE) return {};
  if (!escalation && !extension) return { deadline };
  return {
    deadline: toKubeTimestamp(getCurrentDeadline(gate)),
    originalDeadline: deadline,
    deadlineMovedBy: escalation ? 'escalation' : 'emergencyStop',
    escalatedAt: escalation?.at,
  };
}

export function toStatementSubject(name: string, sha256: string): Subject {
  return { name, digest: { sha256 } };
}
