import type { Proposal, ProposalReading } from '../contract/proposal';
import { computeDigest } from '../digest';
import type { ActionDescriptors } from '../actions/actionDescriptors';
import type { RequestContent } from '../contract/requestContent';
import {
  hasRole,
  type RunArtifact,
  type UnreadArtifact,
} from '../run/RunArtifact';
import { collectOutputs } from '../run/readWorkflow';
import { getLegacyOutputs } from '../run/digestVersions';
import type { Run } from '../run/Run';
import { isLogArtifact } from '../run/stepLog';
import { walkUpstream } from '../argo/nodes/upstreamNodes';
import {
  listGroupsAround,
  listStepsBefore,
  type RunTrace,
  type TracedStep,
} from '../run/runTrace';
import { truncate } from '../text';
import { PROPOSAL_ARTIFACT } from '../contract/runFiles';
import type { RunKind } from '../run/runKind';
import { toDictionary } from '../toDictionary';
import { isStartGate } from '../run/start/startGateId';
import type { EvidenceSource } from '../run/EvidenceSource';

/** Changing it needs a new digest version. */
const MAX_QUOTED_LENGTH = 4096;

/** A file that a step stored, as its step described it or as S3 lists it. */
export interface StoredFile extends RunArtifact {
  /** Path inside a directory artifact. */
  file?: string;
  bytes: number;
  /** Only a step's file list has it. */
  sha256?: string;
  /** Changes with every write of the file. Only set for files listed from S3. */
  version?: string;
  contentType?: string;
  title?: string;
}

/** The fields of a file that a gate's digest covers. They change with the content. */
type EvidenceFile = Pick<StoredFile, 'file' | 'bytes' | 'sha256' | 'version'>;

/**
 * What approvers and the policy see at a gate: the outputs and files of the steps before it, the proposal, and the
 * steps that run after an approval.
 *
 * Between the review and the execution of the actions, an agent or a user can write other files or change the run.
 * Without this check, an approval of a refund of 20 EUR could pay 900 EUR. So the controller records a digest of the
 * evidence when the gate opens. Each decision names the digest that the approver saw, and each reconcile compares it
 * again before the gate ends. If it differs, nobody can approve. If S3 is unavailable, the gate waits.
 *
 * `buildEvidence` builds it. `core/storage/runFiles/RunFiles.ts` reads the files, and `core/reconciler/observeGates.ts`
 * compares the digests.
 */
export interface Evidence {
  workflowUid: string;
  nodeId: string;
  attempt: number;
  /** The start of each output before the gate. Empty in a connected namespace, where values are only shown masked. */
  outputs: Run['outputs'];
  /** Digests stand for the values, because a signed record has the evidence, and values can contain secrets. */
  values?: {
    parameters?: string;
    inputs?: string;
    /** The inputs of the groups around the gate, innermost first. */
    groups?: string[];
    /** By node ID. */
    steps: Record<string, { outputs?: string; result?: string }>;
  };
  /** The artifacts that are only named, each as `<node ID>/<name>`. */
  unreadArtifacts?: string[];
  artifacts: Array<{
    key: string;
    files: EvidenceFile[];
  }>;
  /** Content of the file `proposal.json`. Undefined if no step before the gate has one. */
  proposal?: ProposalReading;
  /** Digest of the steps that the run executes after an approval. */
  pipelineDigest: string;
}

/** Whether the evidence is the same as when the gate opened. */
export type EvidenceCheck =
  | {
      kind: 'same';
      evidence: Evidence;
      files: readonly StoredFile[];
      /** Set if the proposal has actions for the action runner. */
      descriptors?: ActionDescriptors;
      /** Set for a request. */
      requestOutputs?: RequestContent['outputs'];
    }
  | {
      kind: 'changed';
      what: string;
      /** Set if the gate can ask again with today's evidence. */
      current?: { evidence: Evidence; files: readonly StoredFile[] };
    }
  /** Approvers and the policy can't see all that the agent proposes, so nobody can approve it. */
  | { kind: 'invalid'; problem: string }
  /** The artifact store is unavailable. */
  | { kind: 'unreadable'; problem: string };

/** The proposal of unchanged evidence. */
export function getVerifiedProposal(
  check: EvidenceCheck | undefined,
): Proposal | undefined {
  const reading = check?.kind === 'same' ? check.evidence.proposal : undefined;
  return reading && 'proposal' in reading ? reading.proposal : undefined;
}

/** The evidence of a gate that is about to open. */
export type EvidenceReadResult =
  | {
      digest: string;
      /** What the policy would see. Absent if the proposal is unreadable. */
      check?: EvidenceCheck;
      proposal?: Proposal;
      proposalDigest?: string;
      doneBefore?: string;
      /** What is wrong with a proposal that was read. The gate then never opens. */
      invalid?: string;
    }
  /** The artifact store is unavailable. `fallback` is the digest without the file lists. */
  | { problem: string; fallback: string };

/** Ids of all nodes before a gate, nearest first. */
export function listUpstreamNodes(
  run: Pick<EvidenceSource, 'nodes'>,
  nodeId: string,
): Set<string> {
  return walkUpstream(run.nodes, [nodeId]);
}

/** Artifacts of the steps before a gate, sorted by key. */
export function listUpstreamArtifacts(
  run: EvidenceSource,
  nodeId: string,
): RunArtifact[] {
  const before = run.trace
    ? new Set(listStepsBefore(run.trace, nodeId).map(({ id }) => id))
    : listUpstreamNodes(run, nodeId);
  return run.artifacts
    .filter(
      artifact =>
        artifact.inPortal ||
        (before.has(artifact.nodeId) && !isLogArtifact(artifact)),
    )
    .sort((a, b) => (a.key < b.key ? -1 : 1));
}

/** The steps before a gate, one for each display name. */
export function listNamedSteps(trace: RunTrace, nodeId: string): TracedStep[] {
  const byName = new Map<string, TracedStep>();
  for (const step of listStepsBefore(trace, nodeId)) {
    const other = byName.get(step.displayName);
    // The later one in the pipeline counts, unless it ran first.
    const ranFirst =
      step.finishedAt && other?.startedAt && step.finishedAt < other.startedAt;
    if (!ranFirst) byName.set(step.displayName, step);
  }
  return [...byName.values()];
}

/** The artifacts before a gate that the backend can only name. */
export function listUnreadArtifacts(
  trace: RunTrace,
  nodeId: string,
): UnreadArtifact[] {
  const before = new Set(listStepsBefore(trace, nodeId).map(({ id }) => id));
  return trace.unreadArtifacts.filter(
    artifact => before.has(artifact.nodeId) && !artifact.isLog,
  );
}

function describeValues(
  kind: RunKind,
  trace: RunTrace,
  nodeId: string,
): Pick<Evidence, 'outputs' | 'values' | 'unreadArtifacts'> {
  const quoted = kind.usesConnection ? [] : listNamedSteps(trace, nodeId);
  const groups = listGroupsAround(trace, nodeId).map(
    ({ inputs }) => inputs.digest,
  );
  return {
    outputs: collectOutputs(
      quoted.map(({ displayName, outputs }) => ({
        displayName,
        outputs: outputs?.items.map(({ name, value }) => ({
          name,
          value: value && truncate(value, MAX_QUOTED_LENGTH),
        })),
      })),
    ),
    values: {
      // A start gate has them as its inputs.
      parameters: isStartGate(nodeId) ? undefined : trace.parameters?.digest,
      inputs: trace.steps.find(({ id }) => id === nodeId)?.inputs?.digest,
      ...(groups.length > 0 && { groups }),
      steps: toDictionary(
        listStepsBefore(trace, nodeId)
          .filter(({ outputs, result }) => outputs ?? result)
          .map(({ id, outputs, result }) => [
            id,
            { outputs: outputs?.digest, result: result?.digest },
          ]),
      ),
    },
    unreadArtifacts: listUnreadArtifacts(trace, nodeId)
      .map(unread => `${unread.nodeId}/${unread.artifact}`)
      .sort(),
  };
}

/** The templates of the steps that ran before a gate. */
export function listUpstreamTemplates(run: Run, nodeId: string): string[] {
  return [...listUpstreamNodes(run, nodeId)].flatMap(id => {
    const { templateName, templateRef, phase } = run.nodes[id] ?? {};
    if (phase === 'Skipped' || phase === 'Omitted') return [];
    return templateName ?? templateRef?.template ?? '';
  });
}

/** True if content from the internet may have influenced what a model proposed before the gate. */
export function canModelReadInternet(run: Run, nodeId: string): boolean {
  const before = listUpstreamTemplates(run, nodeId);
  const { internet, model } = run.networkAccess;
  return (
    before.some(name => internet.has(name)) &&
    before.some(name => model.has(name))
  );
}

/** The files `proposal.json` that belong to a gate. Those upstream of an earlier gate belong to that gate. */
export function listGateProposals(
  run: EvidenceSource,
  nodeId: string,
): RunArtifact[] {
  const before = listUpstreamNodes(run, nodeId);
  const earlier = run.gates.map(({ id }) => id).filter(id => before.has(id));
  const decided = walkUpstream(run.nodes, earlier);
  return run.artifacts.filter(
    artifact =>
      hasRole(artifact, PROPOSAL_ARTIFACT) &&
      (artifact.inPortal || before.has(artifact.nodeId)) &&
      !decided.has(artifact.nodeId),
  );
}

/** Builds the evidence of a gate. Parallel steps that finish later don't change it. */
export function buildEvidence(
  run: EvidenceSource,
  nodeId: string,
  files: readonly StoredFile[],
  proposal?: ProposalReading,
): Evidence {
  const filesByStep = Map.groupBy(files, stored => stored.nodeId);
  return {
    workflowUid: run.uid,
    nodeId,
    attempt: run.attempt,
    ...(run.trace
      ? describeValues(run.kind, run.trace, nodeId)
      : { outputs: getLegacyOutputs(run, nodeId) }),
    artifacts: listUpstreamArtifacts(run, nodeId).map(
      ({ key, nodeId: step, artifact }) => ({
        key,
        files: (filesByStep.get(step) ?? [])
          .filter(stored => stored.artifact === artifact)
          .map(({ file, bytes, sha256, version }) => ({
            file,
            bytes,
            sha256,
            version,
          })),
      }),
    ),
    ...(proposal && { proposal }),
    pipelineDigest: run.pipelineDigest,
  };
}

/** Digest of the evidence, `sha256:<hex>`. Every decision must name it. */
export function computeEvidenceDigest(evidence: Evidence): string {
  return computeDigest(evidence);
}
