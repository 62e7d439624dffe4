import {
  MAX_BOUND_FILE_BYTES,
  readText,
  type ArtifactQuery,
  type TextReading,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useLiveQuery, useServerQuery } from '../shared/hooks/useServerQuery';
import { getFilesFinalAt } from '../shared/hooks/useWorkload';
import { type Artifact, getArtifactKey, listArtifacts } from './artifacts';
import { decodeBytes } from '../shared/format/characters';
import { readImage } from './readImage';

/** Browsers are slow with larger texts. */
const MAX_TEXT_BYTES = 2 * 1024 * 1024;

/** The stored files of one attempt, live. */
export function useArtifacts(
  workload: WorkloadDetail,
  attempt: number,
  query: ArtifactQuery = {},
) {
  return useLiveQuery(
    ['artifacts', workload.uid, attempt, query],
    (api, options) =>
      listArtifacts(api, workload, attempt, { ...options, ...query }),
    {
      isAffectedBy: uid => uid === workload.uid,
      finalAt: getFilesFinalAt(workload, attempt),
    },
  );
}

/** Loads one stored image as a `data:` URL. */
export function useArtifactImage(artifact: Artifact) {
  return useServerQuery(
    ['picture', artifact.workload, artifact.attempt, getArtifactKey(artifact)],
    (api, options) => readImage(api, artifact, options),
    { isFile: true },
  );
}

/** Loads the text of a stored file, with its secrets masked. Null if it is too large for a page. */
export function useArtifactText(artifact: Artifact) {
  const { workload, attempt, bytes = 0, sha256 } = artifact;
  const masked = !artifact.isExact;
  const max = artifact.view === 'diff' ? MAX_BOUND_FILE_BYTES : MAX_TEXT_BYTES;
  return useServerQuery(
    ['text', workload, attempt, getArtifactKey(artifact), sha256, masked],
    async (api, options) => {
      if (bytes > max) return null;
      const file = await api.readArtifact(artifact, { ...options, masked });
      // The step states the size, so it may be wrong.
      if (file.size > max) return null;
      const content = new Uint8Array(await file.arrayBuffer());
      return artifact.view === 'diff'
        ? readDiff(content)
        : readText(content, { mayBeCut: true });
    },
    { isFile: true },
  );
}

/** Git copies the bytes of each file, so invalid ones are spelled out. A zero at the start means that it is UTF-16. */
function readDiff(bytes: Uint8Array): TextReading {
  const read = readText(bytes);
  return 'text' in read || bytes.subarray(0, 4).includes(0)
    ? read
    : { text: decodeBytes(bytes) };
}
