import { createHash } from 'node:crypto';
import { ConflictError } from '@backstage/errors';
import type { ArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { hasArchiveExtension } from '../../domain/run/RunArtifact';
import { truncate } from '../../domain/text';
import { hasErrorName } from '../../runtime/hasErrorName';
import { readAll } from '../../storage/artifacts/readAll';
import {
  decompress,
  IS_LINK,
  isTar,
  MAX_PATH_LENGTH,
  MAX_UNPACKED_BYTES,
  readTar,
  TOO_LARGE,
  type ArchiveEntry,
} from '../../storage/runFiles/unpack';
import { CHANGED, NOT_IN_BUCKET } from './describeUnreadArtifact';
import { MAX_FILES, type BrowsableFile } from './listBrowsableFiles';

const NOT_TAR =
  "It isn't a tar archive that Backstage can unpack. Download it to read it.";
const GROWS = `Unpacked, it is larger than ${
  MAX_UNPACKED_BYTES / 2 ** 20
} MiB. Download it to read it.`;
const SAME_NAMES =
  'Some of its files have the same name, and only the last of each is shown.';
/** They could make a name look like another one. */
const INVISIBLE = /[\p{Cc}\p{Bidi_Control}]/gu;
/** The content of a sparse file in the PAX format is a map of its holes. */
const SPARSE_FOLDER = /(^|\/)GNUSparseFile\.\d+\//;

export interface PackedFile {
  file: string;
  content: Buffer;
  /** Why it can't be opened. */
  problem?: string;
}

export interface ArchiveContents {
  files: PackedFile[];
  /** Why these aren't all files. */
  problem?: string;
  /** How much was read or unpacked, whichever is more. */
  processedBytes: number;
}

/** True for an artifact that is stored as one `.tgz`. Archives within a directory are ordinary files. */
export function isArchive(stored: BrowsableFile): boolean {
  const { file, problem, isPacked, key } = stored;
  return (
    file === undefined && !problem && (isPacked ?? hasArchiveExtension(key))
  );
}

/** Unpacks an archive in memory, within the limits of a gate's file. Rejects if the store is unavailable. */
export async function readArchive(
  store: ArtifactStore,
  archive: BrowsableFile,
  signal: AbortSignal,
): Promise<ArchiveContents> {
  if (archive.bytes > MAX_UNPACKED_BYTES)
    return { files: [], problem: TOO_LARGE, processedBytes: 0 };
  const stored = await readStored(store, archive, signal);
  if (!Buffer.isBuffer(stored))
    return { files: [], ...stored, processedBytes: archive.bytes };
  // The list shows the packed size beside the problem.
  const bytes = await decompress(stored, GROWS);
  if (!Buffer.isBuffer(bytes))
    return { files: [], ...bytes, processedBytes: MAX_UNPACKED_BYTES };
  const processedBytes = Math.max(stored.length, bytes.length);
  if (!isTar(bytes)) return { files: [], problem: NOT_TAR, processedBytes };
  const { entries, problem } = readTar(bytes, MAX_FILES);
  // As in tar, a later entry replaces an earlier one.
  const byName = new Map(entries.map(toPackedFile).map(one => [one.file, one]));
  return {
    files: [...byName.values()],
    problem: problem ?? (byName.size < entries.length ? SAME_NAMES : undefined),
    processedBytes,
  };
}

async function readStored(
  store: ArtifactStore,
  { bucket, key, bytes: length, sha256 }: BrowsableFile,
  signal: AbortSignal,
): Promise<Buffer | { problem: string }> {
  try {
    const { body } = await store.read({ bucket, key }, { signal });
    const bytes = await readAll(body, length);
    const isSame = sha256
      ? sha256 === createHash('sha256').update(bytes).digest('hex')
      : bytes.length === length;
    return isSame ? bytes : { problem: CHANGED };
  } catch (error) {
    if (hasErrorName(error, 'NotFoundError')) return { problem: NOT_IN_BUCKET };
    if (error instanceof ConflictError) return { problem: CHANGED };
    throw error;
  }
}

function toPackedFile(entry: ArchiveEntry): PackedFile {
  // The path only selects an entry. It never becomes a key, or a path on disk.
  const path = entry.path.replace(/^(\.?\/)+(?=.)/, '');
  const file = truncate(path.replace(INVISIBLE, '\ufffd'), MAX_PATH_LENGTH);
  return { file, content: entry.content, problem: findProblem(entry) };
}

function findProblem({ path, type, isLink }: ArchiveEntry): string | undefined {
  if (isLink) return IS_LINK;
  return type.endsWith('File') && !SPARSE_FOLDER.test(path)
    ? undefined
    : "It isn't a regular file. Download the archive to get it.";
}
