import { ConflictError } from '@backstage/errors';
import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { AttemptSnapshot } from '../../core/api/read/AttemptReader';
import type { Proposal } from '../../core/domain/contract/proposal';
import {
  buildEvidence,
  computeEvidenceDigest,
  type Evidence,
  listUpstreamNodes,
} from '../../core/domain/gate/evidence';
import { REQUEST_LOST_MESSAGE } from '../../core/domain/gate/restore/lostActions';
import { hasTruncatedOutput } from '../../core/domain/run/buildStepGraph';
import {
  applyDigestVersion,
  DIGEST_VERSIONS,
} from '../../core/domain/run/digestVersions';
import type { RunFiles } from '../../core/storage/runFiles/RunFiles';

export interface VerifiedGateEvidence {
  proposal?: Proposal;
  /** Undefined if the backend kept only the start of a long output, or could not read the proposal. */
  evidence?: Evidence;
  /** Why a gate of a connected namespace has no `evidence`. */
  evidenceProblem?: string;
}

/**
 * Re-reads the evidence that people saw at a gate. The gate's seal covers its digest, so this returns the same evidence
 * or throws a ConflictError.
 */
export async function verifyGateEvidence({
  files,
  attempt,
  gate,
}: {
  files: RunFiles;
  attempt: AttemptSnapshot;
  gate: WorkloadGate;
}): Promise<VerifiedGateEvidence> {
  const { nodeId, proposalDigest } = gate;
  const proposal = await files.readVerifiedProposal(gate);
  const { verified, hasProposal } = await files.readVerifiedEvidence(gate);
  if (verified) return { proposal, evidence: verified.evidence };
  if (await files.isRequestLost())
    throw new ConflictError(
      `Can't sign the record of this gate. ${REQUEST_LOST_MESSAGE}`,
    );
  if (proposalDigest && !proposal)
    throw new ConflictError(
      "Can't sign the record of this gate, because its proposal is no longer available. proposal.json was changed or deleted in the S3 bucket",
    );
  // The gate may have opened while S3 was unavailable.
  const { pipelineDigest = '' } = gate;
  const run = { ...files.run, pipelineDigest };
  const withoutFiles = DIGEST_VERSIONS.map(version =>
    buildEvidence(applyDigestVersion(run, version), nodeId, []),
  ).find(evidence => computeEvidenceDigest(evidence) === gate.evidenceDigest);
  if (withoutFiles) return { evidence: withoutFiles };
  // The team decides how long its artifacts stay, and the record must outlive them.
  if (run.kind.usesConnection)
    return {
      evidenceProblem:
        'Values or files were changed or deleted after the gate opened, so this record has only the digest of the evidence.',
    };
  const upstream = listUpstreamNodes(run, nodeId);
  const isTruncated = attempt.view.nodes.some(
    node => upstream.has(node.id) && hasTruncatedOutput(node),
  );
  // This version of the backend may be able to parse the same proposal, or may word the problem differently.
  if (isTruncated || (hasProposal && !proposalDigest)) return { proposal };
  throw new ConflictError(
    "Can't sign the record of this gate, because its evidence is not what the approvers saw. Files were changed or deleted in the S3 bucket",
  );
}
