import { createHash } from 'node:crypto';
import { MAX_BOUND_FILE_BYTES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Proposal } from '../../domain/contract/proposal';
import { listGateProposals } from '../../domain/gate/evidence';
import type { EvidenceSource } from '../../domain/run/EvidenceSource';
import { EVIDENCE_ARTIFACT } from '../../domain/contract/runFiles';
import { hasErrorName } from '../../runtime/hasErrorName';
import { mapLimited } from './mapLimited';
import type { RunFiles } from './RunFiles';

const READ_CONCURRENCY = 4;
const TIMEOUT_MS = 30_000;

/** An evidence file whose SHA-256 an action names. The step after the gate may act on exactly these bytes. */
interface BoundFile {
  file: string;
  sha256: string;
  /** Undefined if the step has no evidence. */
  key: string | undefined;
}

/** Where the step that proposes at a gate has stored its evidence. */
export function findEvidenceFolder(
  run: EvidenceSource,
  nodeId: string,
): string | undefined {
  const [proposal] = listGateProposals(run, nodeId);
  return run.artifacts
    .find(
      each =>
        each.artifact === EVIDENCE_ARTIFACT && each.nodeId === proposal?.nodeId,
    )
    ?.key.replace(/\/?$/, '/');
}

export function listBoundFiles(
  run: EvidenceSource,
  nodeId: string,
  { actions }: Proposal,
): BoundFile[] {
  const named = actions.flatMap(({ evidence }) => evidence ?? []);
  const folder = named.length > 0 ? findEvidenceFolder(run, nodeId) : undefined;
  const unique = new Map(named.map(one => [one.sha256 + one.file, one]));
  return [...unique.values()].map(({ file, sha256 }) => ({
    file,
    sha256,
    key: folder && folder + file,
  }));
}

/** Why approvers can't see the bytes that an action names. Rejects if S3 is unavailable. */
export async function findBoundFileProblem(
  files: RunFiles,
  nodeId: string,
  proposal: Proposal,
  signal: AbortSignal,
): Promise<string | undefined> {
  const problems = await mapLimited(
    listBoundFiles(files.run, nodeId, proposal),
    READ_CONCURRENCY,
    async bound => {
      const problem = await compare(files, bound, signal);
      return (
        problem &&
        `An action names the evidence file ${bound.file}, but ${problem}. Repeat the run`
      );
    },
  );
  return problems.find(Boolean);
}

async function compare(
  { store, run: { bucket } }: RunFiles,
  { key, sha256 }: BoundFile,
  callerSignal: AbortSignal,
): Promise<string | undefined> {
  const missing = "its step hasn't stored it, or it is gone";
  if (!store || bucket === undefined || key === undefined) return missing;
  const signal = AbortSignal.any([
    callerSignal,
    AbortSignal.timeout(TIMEOUT_MS),
  ]);
  const hash = createHash('sha256');
  let length = 0;
  try {
    for await (const chunk of (await store.read({ bucket, key }, { signal }))
      .body) {
      length += chunk.length;
      if (length > MAX_BOUND_FILE_BYTES)
        return `it has more than ${MAX_BOUND_FILE_BYTES / 2 ** 20} MiB`;
      hash.update(chunk);
    }
  } catch (error) {
    if (hasErrorName(error, 'NotFoundError')) return missing;
    throw error;
  }
  return hash.digest('hex') === sha256
    ? undefined
    : 'the file in the S3 bucket has another SHA-256';
}
