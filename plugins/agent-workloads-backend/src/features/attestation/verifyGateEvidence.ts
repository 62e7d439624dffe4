import { ConflictError } from '@backstage/errors';
import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Proposal } from '../../core/domain/contract/proposal';
import {
  listUpstreamNodes,
  computeEvidenceDigest,
  buildEvidence,
  type Evidence,
} from '../../core/domain/gate/evidence';
import { REQUEST_LOST_MESSAGE } from '../../core/domain/restore/lostActions';
import { hasTruncatedOutput } from '../../core/domain/run/buildStepGraph';
import type { RunFiles } from '../../core/storage/runFiles/RunFiles';
import type { AttemptSnapshot } from '../../core/api/workloads/AttemptReader';

export interface VerifiedGateEvidence {
  proposal?: Proposal;
  /** Missing if the portal kept only the start of a long output, or could not read the proposal. */
  evidence?: Evidence;
}

/**
 * Reads again what people saw at a gate. The gate's seal covers its digest, so this is the same or the function throws a
 * ConflictError.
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
  const { seen, hasProposal } = await files.readVerifiedEvidence(gate);
  if (seen) return { proposal, evidence: seen.evidence };
  if (await files.isRequestLost())
    throw new ConflictError(
      `The portal can't sign the record of the gate ${gate.name}. ${REQUEST_LOST_MESSAGE}`,
    );
  if (proposalDigest && !proposal)
    throw new ConflictError(
      `The portal can't sign the record of the gate ${gate.name}, because its proposal is not there any more. Somebody changed or deleted proposal.json in the object store`,
    );
  // The gate opened while the object store did not answer.
  const { pipelineDigest = '' } = gate;
  const run = { ...files.run, pipelineDigest };
  const alone = buildEvidence(run, nodeId, []);
  if (computeEvidenceDigest(alone) === gate.evidenceDigest)
    return { evidence: alone };
  const before = listUpstreamNodes(run, nodeId);
  const isCut = attempt.view.nodes.some(
    node => before.has(node.id) && hasTruncatedOutput(node),
  );
  // This version may read the same proposal, or have other words for the problem.
  if (isCut || (hasProposal && !proposalDigest)) return { proposal };
  throw new ConflictError(
    `The portal can't sign the record of the gate ${gate.name}, because its evidence is not what people saw. Somebody changed or deleted files in the object store`,
  );
}
