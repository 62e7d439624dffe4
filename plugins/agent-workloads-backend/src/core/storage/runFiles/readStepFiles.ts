import type { ManifestEntry } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { StoredFile } from '../../domain/gate/evidence';
import {
  type DigestVersion,
  hasLegacyFileLists,
  parseLegacyFileList,
} from '../../domain/run/digestVersions';
import { hasRole, type RunArtifact } from '../../domain/run/RunArtifact';
import { FILE_LIST_ARTIFACT, parseFileList } from './fileList';
import { listFiles } from './listFiles';
import { mapLimited } from './mapLimited';
import { readFile } from './readFile';

/** No step writes a larger file list. */
const MAX_BYTES = 1024 * 1024;
/** A loop has thousands of steps. Their lists must not fill the backend's memory. */
const MAX_TOTAL_LENGTH = 32 * 1024 * 1024;
/** Read sequentially, the lists of a long loop would exceed the reconcile timeout. */
const READ_CONCURRENCY = 8;

/**
 * Finds what steps stored: the files that their lists describe, and the objects of all other artifacts. Returns a little
 * more than `limit` files if there are more. Rejects if the store is unavailable.
 */
export async function readStepFiles(
  store: ArtifactStore,
  options: {
    bucket: string;
    artifacts: readonly RunArtifact[];
    limit: number;
    version: DigestVersion;
    signal: AbortSignal;
    timeoutMs?: number;
  },
): Promise<StoredFile[]> {
  const { bucket, artifacts, limit, version, signal, timeoutMs } = options;
  const isLegacy = hasLegacyFileLists(version);
  const parse = isLegacy ? parseLegacyFileList : parseFileList;
  const lists = artifacts.filter(artifact =>
    hasRole(artifact, FILE_LIST_ARTIFACT),
  );
  let total = 0;
  const described = await mapLimited(lists, READ_CONCURRENCY, async list => {
    const file = await readFile(
      store,
      { bucket, key: list.key },
      { signal, timeoutMs, maxBytes: MAX_BYTES },
    );
    const text = typeof file === 'string' ? file : '';
    total += text.length;
    if (total > MAX_TOTAL_LENGTH)
      throw new Error(
        `the file lists of its ${lists.length} steps are larger than ${MAX_TOTAL_LENGTH} characters together`,
      );
    return [list.nodeId, parse(text)] as const;
  });
  const entries = new Map(
    described.flatMap(([nodeId, found]) => (found ? [[nodeId, found]] : [])),
  );
  const isDescribed = ({ nodeId, artifact }: RunArtifact) => {
    const list = entries.get(nodeId);
    if (!list) return false;
    return (
      isLegacy ||
      artifact === FILE_LIST_ARTIFACT ||
      list.some(entry => entry.artifact === artifact)
    );
  };
  const listed = await listFiles(store, {
    bucket,
    artifacts: artifacts.filter(artifact => !isDescribed(artifact)),
    limit: limit + 1,
    signal:
      timeoutMs === undefined
        ? signal
        : AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]),
  });
  const byStep = Map.groupBy(artifacts, ({ nodeId }) => nodeId);
  return [
    ...[...entries].flatMap(([nodeId, list]) =>
      list.flatMap(entry => toStoredFiles(entry, byStep.get(nodeId) ?? [])),
    ),
    ...listed,
  ];
}

/** Returns an empty list if the step has no such artifact. */
function toStoredFiles(
  { artifact: name, ...entry }: ManifestEntry,
  artifacts: readonly RunArtifact[],
): StoredFile[] {
  const stored = artifacts.find(({ artifact }) => artifact === name);
  if (!stored) return [];
  const { key } = stored;
  return [
    {
      ...stored,
      ...entry,
      key:
        entry.file === undefined
          ? key
          : `${key.replace(/\/$/, '')}/${entry.file}`,
    },
  ];
}
