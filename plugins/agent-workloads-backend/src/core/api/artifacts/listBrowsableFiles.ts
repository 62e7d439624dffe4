import type { ArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { StoredFile } from '../../domain/gate/evidence';
import { DIGEST_VERSION } from '../../domain/run/digestVersions';
import { readStepFiles } from '../../storage/runFiles/readStepFiles';
import type { AttemptSnapshot } from '../read/AttemptReader';
import { guessContentType } from './contentTypes';
import { isInFolder, type RunArtifact } from '../../domain/run/RunArtifact';

/** A file that people can look at. */
export interface BrowsableFile extends StoredFile {
  bucket: string;
  contentType: string;
  /** Why the backend does not read it. The file is still listed, so that users know it exists. */
  problem?: string;
}

/** Nobody looks at more files of one step. */
export const MAX_FILES = 1000;
export const ILLEGAL_NAME =
  'This file name isn\'t supported. Remove invisible characters, backslashes, ".." and percent signs from it';

/** Lists the files of one step's artifacts for the UI. Rejects if the store is unavailable. */
export async function listBrowsableFiles(
  store: ArtifactStore,
  { files }: AttemptSnapshot,
  artifacts: readonly RunArtifact[],
  signal: AbortSignal,
): Promise<BrowsableFile[]> {
  const { bucket, prefix = '' } = files ?? {};
  if (!bucket) return [];
  const found = await readStepFiles(store, {
    bucket,
    artifacts: artifacts.filter(artifact => isInFolder(artifact, prefix)),
    limit: MAX_FILES,
    version: DIGEST_VERSION,
    signal,
  });
  const shown = found.slice(0, MAX_FILES).map(file => ({
    ...file,
    bucket,
    contentType: file.contentType ?? guessContentType(file.key),
    ...(!isInFolder(file, prefix) && { problem: ILLEGAL_NAME }),
  }));
  const next = found[MAX_FILES];
  return next ? [...shown, createTruncationEntry(next, bucket)] : shown;
}

/** Stands for all files after the last one that is listed. */
function createTruncationEntry(
  { file: _, ...next }: StoredFile,
  bucket: string,
): BrowsableFile {
  return {
    ...next,
    bucket,
    bytes: 0,
    contentType: 'application/octet-stream',
    title: 'More files',
    problem: `The list is limited to ${MAX_FILES} files per step. Archive the files that reviewers don't need`,
  };
}
