import type { ArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  listUpstreamArtifacts,
  listUpstreamNodes,
  type StoredFile,
} from '../../domain/gate/evidence';
import type { EvidenceSource } from '../../domain/run/EvidenceSource';
import { listFiles } from './listFiles';
import { mapLimited } from './mapLimited';

/** What a gate shows. Changing either needs a new digest version. */
export const MAX_GATE_ARTIFACTS = 100;
export const MAX_FILES_PER_ARTIFACT = 20;
const LIST_CONCURRENCY = 8;

/** Sorts what steps produced by their distance from a gate. */
export function sortNearestFirst<T extends { nodeId: string }>(
  items: readonly T[],
  run: Pick<EvidenceSource, 'nodes'>,
  nodeId: string,
): T[] {
  const ranks = new Map(
    [...listUpstreamNodes(run, nodeId)].map((id, rank) => [id, rank]),
  );
  return [...items].sort(
    (a, b) => (ranks.get(a.nodeId) ?? 0) - (ranks.get(b.nodeId) ?? 0),
  );
}

/** Lists only the files that a gate can show. A team's workflow may store a whole data set, and its gate must still open. */
export async function listNearestFiles(
  store: ArtifactStore,
  options: {
    bucket: string;
    run: EvidenceSource;
    nodeId: string;
    signal: AbortSignal;
    timeoutMs: number;
  },
): Promise<StoredFile[]> {
  const { bucket, run, nodeId, timeoutMs } = options;
  const signal = AbortSignal.any([
    options.signal,
    AbortSignal.timeout(timeoutMs),
  ]);
  const nearest = sortNearestFirst(
    listUpstreamArtifacts(run, nodeId),
    run.trace ?? run,
    nodeId,
  ).slice(0, MAX_GATE_ARTIFACTS);
  // One more tells that the list is cut.
  const limit = MAX_FILES_PER_ARTIFACT + 1;
  const files = await mapLimited(nearest, LIST_CONCURRENCY, artifact =>
    listFiles(store, { bucket, artifacts: [artifact], limit, signal }),
  );
  return files.flat();
}
