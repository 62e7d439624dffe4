import { EVIDENCE_ARTIFACT } from '../../domain/contract/runFiles';
import {
  findEvidenceFolder,
  listBoundFiles,
} from '../../storage/runFiles/boundFiles';
import type { RunFiles } from '../../storage/runFiles/RunFiles';
import type { AttemptSnapshot } from '../read/AttemptReader';
import type { BrowsableFile } from './listBrowsableFiles';

const PROPOSAL_CHANGED =
  "This file isn't shown, because the step's proposal was changed or deleted after the gate opened";

/** Gives evidence files the SHA-256 that a sealed proposal names, so that no other bytes are served for them. */
export async function withBoundDigests(
  listed: BrowsableFile[],
  attempt: AttemptSnapshot,
  files: RunFiles,
): Promise<BrowsableFile[]> {
  if (!listed.some(({ artifact }) => artifact === EVIDENCE_ARTIFACT))
    return listed;
  let result = listed;
  for (const { trusted: gate } of attempt.gates()) {
    const folder =
      gate?.proposalDigest && findEvidenceFolder(files.run, gate.nodeId);
    const isInFolder = ({ key }: BrowsableFile) =>
      folder && key.startsWith(folder);
    if (!gate || !listed.some(isInFolder)) continue;
    const proposal = await files.readVerifiedProposal(gate);
    const bound = proposal
      ? listBoundFiles(files.run, gate.nodeId, proposal)
      : [];
    const digests = new Map(
      bound.reverse().map(({ key, sha256 }) => [key, sha256]),
    );
    result = result.map(file => {
      // Otherwise somebody could replace both files while an approver reads, and put them back afterwards.
      if (!proposal && gate.state === 'Waiting' && isInFolder(file))
        return { ...file, problem: PROPOSAL_CHANGED };
      const sha256 = digests.get(file.key);
      return sha256 ? { ...file, sha256 } : file;
    });
  }
  return result;
}
