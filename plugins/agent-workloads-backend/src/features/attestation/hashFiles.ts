import { createHash } from 'node:crypto';
import type { ArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Evidence } from '../../core/domain/gate/evidence';
import { hasErrorName } from '../../core/runtime/hasErrorName';
import { mapLimited } from '../../core/storage/runFiles/mapLimited';
import { toStatementSubject, type Subject } from './buildGateStatement';

const HASH_CONCURRENCY = 8;
/** The total size of files without a checksum that are read to compute one. More would take minutes. */
const MAX_HASHED_BYTES = 64 * 1024 * 1024;

/**
 * The files of the evidence with their checksums. If a step has no file list, the backend reads its files, and the
 * caller must then check that they still match the evidence.
 */
export async function hashFiles(
  { artifacts }: Evidence,
  from: {
    store: ArtifactStore | undefined;
    bucket: string | undefined;
    /** Removed from the names. */
    prefix: string;
    signal: AbortSignal;
  },
): Promise<{ files: Subject[]; hasRead: boolean }> {
  const { store, bucket, prefix, signal } = from;
  let remainingBytes = MAX_HASHED_BYTES;
  let hasRead = false;
  const all = artifacts.flatMap(({ key, files }) =>
    files.map(({ file, ...rest }) => ({
      ...rest,
      key: file === undefined ? key : `${key.replace(/\/$/, '')}/${file}`,
    })),
  );
  const found = await mapLimited(all, HASH_CONCURRENCY, async entry => {
    const { key, bytes, sha256 } = entry;
    const name = key.startsWith(prefix) ? key.slice(prefix.length) : key;
    if (sha256) return [toStatementSubject(name, sha256)];
    if (!store || bucket === undefined || bytes > remainingBytes) return [];
    remainingBytes -= bytes;
    hasRead = true;
    const hash = createHash('sha256');
    try {
      const { body } = await store.read({ bucket, key }, { signal });
      for await (const chunk of body) hash.update(chunk);
    } catch (error) {
      if (hasErrorName(error, 'NotFoundError')) return [];
      throw error;
    }
    return [toStatementSubject(name, hash.digest('hex'))];
  });
  return { files: found.flat(), hasRead };
}
