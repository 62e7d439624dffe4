import type { ArtifactView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { getErrorMessage } from '../../domain/text';
import { guessContentType } from './contentTypes';
import { MAX_FILES, type BrowsableFile } from './listBrowsableFiles';
import { isArchive, readArchive } from './readArchive';
import { getArchiveName, toArtifactView } from './toArtifactView';

/** For all archives of a request together. The one that uses it up is still listed whole. */
const BUDGET = { archives: 40, bytes: 32 * 1024 * 1024, files: MAX_FILES };
/** For the same, so that a slow bucket doesn't delay the rest of the list. */
const TIMEOUT_MS = 10_000;

interface Listing {
  files: Array<{ file: string; bytes: number; problem?: string }>;
  problem?: string;
  processedBytes: number;
}

interface Source {
  store: ArtifactStore;
  readCached(key: string, read: () => Promise<Listing>): Promise<Listing>;
  /** The caller's. */
  signal: AbortSignal;
}

/** The stored files, with the files of each archive after it. Reads one archive at a time, to limit memory. */
export async function addPackedFiles(
  stored: readonly BrowsableFile[],
  source: Source,
): Promise<ArtifactView[]> {
  const budget = { ...BUDGET };
  const timeout = AbortSignal.timeout(TIMEOUT_MS);
  const unpacked = new Map<BrowsableFile, ArtifactView[]>();
  // A run's results come from its last steps.
  for (const archive of stored.filter(isArchive).reverse()) {
    if (Math.min(...Object.values(budget)) <= 0) break;
    source.signal.throwIfAborted();
    try {
      const listing = await listArchive(archive, source, timeout);
      // A cached listing counts too, so that every request gives the same list.
      if (listing.processedBytes > 0) budget.archives -= 1;
      budget.bytes -= listing.processedBytes;
      budget.files -= listing.files.length;
      unpacked.set(archive, toViews(archive, listing));
    } catch (error) {
      if (timeout.aborted) break;
      budget.archives -= 1;
      const note = `It can't be read right now: ${getErrorMessage(error)}`;
      unpacked.set(archive, [{ ...toArtifactView(archive), note }]);
    }
  }
  return stored.flatMap(file => unpacked.get(file) ?? toArtifactView(file));
}

function listArchive(
  archive: BrowsableFile,
  { store, readCached }: Source,
  signal: AbortSignal,
): Promise<Listing> {
  const { bucket, key, bytes, version, sha256 } = archive;
  return readCached(
    JSON.stringify([bucket, key, bytes, version, sha256]),
    async () => {
      const { files, ...rest } = await readArchive(store, archive, signal);
      return {
        ...rest,
        files: files.map(({ content, ...file }) => ({
          ...file,
          bytes: content.length,
        })),
      };
    },
  );
}

function toViews(
  archive: BrowsableFile,
  { files, problem }: Listing,
): ArtifactView[] {
  const { nodeId, step, artifact, bucket, key } = archive;
  const location = { nodeId, step, artifact, bucket, key };
  return [
    { ...toArtifactView(archive), contents: 'listed', note: problem },
    ...files.map(file => ({
      ...toArtifactView({
        ...location,
        ...file,
        contentType: guessContentType(file.file),
      }),
      packedIn: getArchiveName(archive),
    })),
  ];
}
