import type {
  StepResult,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { approvedText } from '../../core/domain/gate/approvedFiles';
import type { Proposal } from '../../core/domain/contract/proposal';
import { canonicalJson, sha256Hex } from '../../core/domain/digest';
import { dossierOf } from '../../core/domain/gate/dossier';
import type { Evidence } from '../../core/domain/gate/evidence';
import type { RecordedResolution } from '../../core/domain/gate/resolution';
import type { WorkItem } from '../../core/domain/portalActions/work';
import { decisionView } from '../../core/api/workloads/gateView';

/** A change that old readers would misunderstand needs a new version. */
export const PREDICATE_TYPE = 'https://agent-workloads.io/attestation/gate/v1';

/** Verifiers refuse statements about more files. */
const MAX_SUBJECTS = 1024;

/** A file that the statement is about. */
export interface Subject {
  name: string;
  digest: { sha256: string };
}

/** What the portal can prove about a gate that was decided. */
export interface GateFacts {
  workload: { cluster: string; namespace: string; name: string; uid: string };
  /** With only what the portal recorded. */
  gate: WorkloadGate;
  resolution: RecordedResolution;
  proposal?: Proposal;
  /** What the portal ran itself. `approved.json` says how that ended. */
  work?: readonly WorkItem[];
  /** Missing if the archive has not all of it. Its digest is always known. */
  evidence?: Evidence;
  /** The files of the evidence. */
  files: readonly Subject[];
  /** What nobody sealed: the portal read it when it signed. */
  reported: {
    at: string;
    runFinishedAt?: string;
    results: readonly StepResult[];
    /** Ids of the actions that the rules allowed, and that the portal began before the outcome. */
    early?: readonly string[];
  };
}

/** Builds the in-toto statement about a decided gate. */
export function gateStatement(facts: GateFacts) {
  const { workload, gate, resolution, evidence, files, reported } = facts;
  const { mac: _mac, ...outcome } = resolution;
  const { selection: _selection, actionVerdicts: _verdicts, ...said } = outcome;
  const { proposal, work } = facts;
  const text =
    resolution.state === 'Approved'
      ? approvedText({
          ...dossierOf({ ...gate, resolution }, proposal),
          work,
        })
      : undefined;
  return {
    _type: 'https://in-toto.io/Statement/v1',
    subject: [
      ...(text ? [subjectOf('approved.json', sha256Hex(text))] : []),
      subjectOf('evidence.json', gate.evidenceDigest.replace('sha256:', '')),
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
        deadline: gate.deadline,
        terms: gate.terms,
      },
      ...(evidence && { evidence }),
      decisions: (gate.decisions ?? []).map(decisionView),
      outcome: said,
      // With the keys in the order of the file, because older guides build the file from this.
      ...(text && { approved: JSON.parse(text) }),
      // Other programs write the same numbers differently, so people need the text itself.
      files: {
        ...(text && { 'approved.json': text }),
        ...(evidence && { 'evidence.json': canonicalJson(evidence) }),
      },
      reported,
    },
  };
}

export function subjectOf(name: string, sha256: string): Subject {
  return { name, digest: { sha256 } };
}
