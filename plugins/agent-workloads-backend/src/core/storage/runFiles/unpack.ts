import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';
import { Parser } from 'tar';
import { isRecord } from '../../domain/isRecord';

/** Applies to a stored file, and again to what it unpacks to. */
export const MAX_UNPACKED_BYTES = 8 * 1024 * 1024;
export const TOO_LARGE = `It is larger than ${
  MAX_UNPACKED_BYTES / 2 ** 20
} MiB. Download it to read it.`;
export const IS_LINK = 'It is a link to another file.';
/** The API's limit for the path of a file. */
export const MAX_PATH_LENGTH = 512;
const DAMAGED = "The archive is damaged, and can't be unpacked.";
const UNKNOWN_FORMAT =
  "The rest of the archive has a format that can't be shown.";

export interface ArchiveEntry {
  path: string;
  /** As tar names it, e.g. `File` or `FIFO`. */
  type: string;
  isLink: boolean;
  content: Buffer;
}

const isGzip = (bytes: Buffer) => bytes[0] === 0x1f && bytes[1] === 0x8b;
const isZstd = (bytes: Buffer) => bytes.toString('hex', 0, 4) === '28b52ffd';

export function isCompressed(bytes: Buffer): boolean {
  return isGzip(bytes) || isZstd(bytes);
}

/** False for compressed bytes, even if they have tar's magic in the right place. */
export function isTar(bytes: Buffer): boolean {
  const magic = bytes.toString('latin1', 257, 265);
  return (
    !isCompressed(bytes) &&
    (magic.startsWith('ustar\0') || magic === 'ustar  \0')
  );
}

/** Removes one layer of gzip, if there is one. */
export async function decompress(
  stored: Buffer,
  tooLargeProblem = TOO_LARGE,
): Promise<Buffer | { problem: string }> {
  if (!isGzip(stored)) return stored;
  try {
    return await promisify(gunzip)(stored, {
      maxOutputLength: MAX_UNPACKED_BYTES,
    });
  } catch (error) {
    const isTooLarge = isRecord(error) && error.code === 'ERR_BUFFER_TOO_LARGE';
    return { problem: isTooLarge ? tooLargeProblem : DAMAGED };
  }
}

/** The entries of bytes that `isTar` accepts, without directories. `problem` says why there are no more. Writes nothing to disk. */
export function readTar(
  bytes: Buffer,
  maxEntries: number,
): { entries: ArchiveEntry[]; problem?: string } {
  const entries: ArchiveEntry[] = [];
  const parser = new Parser({ strict: true });
  parser.push(bytes);
  parser.end();
  try {
    for (let event = parser.next(); event; event = parser.next()) {
      if (event.type !== 'entry') continue;
      const { path, type, linkpath, ignore } = event.entry;
      // The body of a sparse file lacks its holes, so it isn't the file's content.
      if (ignore || type === 'SparseFile')
        return { entries, problem: UNKNOWN_FORMAT };
      if (type === 'Directory') continue;
      if (entries.length >= maxEntries)
        return { entries, problem: describeTooManyFiles(maxEntries) };
      const content = readBody(parser);
      entries.push({ path, type, isLink: Boolean(linkpath), content });
    }
  } catch {
    return { entries, problem: DAMAGED };
  }
  return entries.length > 0
    ? { entries }
    : { entries, problem: 'The archive has no files.' };
}

/** Reads the body of the entry that the parser has just found. */
function readBody(parser: Parser): Buffer {
  const chunks: Uint8Array[] = [];
  for (let event = parser.next(); event?.type === 'body'; event = parser.next())
    chunks.push(event.data);
  return Buffer.concat(chunks);
}

export function describeTooManyFiles(limit: number): string {
  return `Only its first ${limit} files are shown.`;
}
