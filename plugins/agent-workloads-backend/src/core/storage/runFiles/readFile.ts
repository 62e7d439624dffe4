import type {
  ArtifactLocation,
  ArtifactStore,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { readText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { hasErrorName } from '../../runtime/hasErrorName';

/** Why a file could not be read as text. */
export type FileReadFailure =
  | { missing: true }
  | { tooLarge: true }
  | { packed: true }
  | { problem: string };

const GZIP_MAGIC_BYTES = [0x1f, 0x8b];

/** Reads a small JSON file of a step. Rejects if the store is unavailable. */
export async function readFile(
  ...args: Parameters<typeof readBytes>
): Promise<string | FileReadFailure> {
  const bytes = await readBytes(...args);
  if (!Buffer.isBuffer(bytes)) return bytes;
  const read = readText(Buffer.concat([getMissingMark(bytes), bytes]));
  return 'text' in read ? read.text : read;
}

/**
 * The byte-order mark of JSON in UTF-16 that has none. JSON starts with an ASCII character, so the zero byte gives the
 * order (RFC 4627). The digests of stored gates cover such files.
 */
function getMissingMark([first, second]: Buffer): Buffer {
  if (first === 0) return Buffer.of(0xfe, 0xff);
  return second === 0 ? Buffer.of(0xff, 0xfe) : Buffer.of();
}

/** Like `readFile`, without decoding. */
export async function readBytes(
  store: ArtifactStore,
  location: ArtifactLocation,
  options: { maxBytes: number; timeoutMs?: number; signal: AbortSignal },
): Promise<Buffer | FileReadFailure> {
  const { maxBytes, timeoutMs } = options;
  const signal =
    timeoutMs === undefined
      ? options.signal
      : AbortSignal.any([options.signal, AbortSignal.timeout(timeoutMs)]);
  try {
    const { body, totalLength } = await store.read(location, { signal });
    if (totalLength > maxBytes) {
      body.destroy();
      return { tooLarge: true };
    }
    const chunks: Buffer[] = [];
    let length = 0;
    for await (const chunk of body) {
      length += chunk.length;
      // Some stores don't report the length in advance. Leaving the loop closes the body.
      if (length > maxBytes) return { tooLarge: true };
      chunks.push(Buffer.from(chunk));
    }
    const bytes = Buffer.concat(chunks);
    if (GZIP_MAGIC_BYTES.every((byte, index) => bytes[index] === byte))
      return { packed: true };
    return bytes;
  } catch (error) {
    if (hasErrorName(error, 'NotFoundError')) return { missing: true };
    throw error;
  }
}
