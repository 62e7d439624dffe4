import type { ArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { RunArtifact } from '../../domain/run/RunArtifact';
import { mapLimited } from './mapLimited';

const LIST_CONCURRENCY = 8;

/** A stored file of an artifact. */
export interface ListedFile extends RunArtifact {
  /** Path inside a directory artifact. */
  file?: string;
  bytes: number;
  /** Changes with every write of the file. */
  version: string;
}

/** Asks the store for the files of artifacts that no file list describes. Stops after about `limit` files: a step can store millions. */
export async function listFiles(
  store: ArtifactStore,
  options: {
    bucket: string;
    artifacts: readonly RunArtifact[];
    limit: number;
    signal: AbortSignal;
  },
): Promise<ListedFile[]> {
  const { bucket, artifacts, limit, signal } = options;
  let remaining = limit;
  const found = await mapLimited(
    artifacts,
    LIST_CONCURRENCY,
    async artifact => {
      const key = artifact.key.replace(/\/$/, '');
      if (remaining <= 0) return [];
      const objects = await store.list(
        { bucket, key },
        { signal, limit: remaining },
      );
      remaining -= objects.length;
      return objects.map(object => ({
        ...artifact,
        ...object,
        ...(object.key !== key && { file: object.key.slice(key.length + 1) }),
      }));
    },
  );
  return found.flat();
}
