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

/** False for compressed bytes, because the tar parser would unpack a second layer, past our limit. */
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

/**
 * The entries of bytes that `isTar` accepts, without directories. `problem` says why there are no more. Writes nothing to
 * disk. The parser is synchronous as long as each entry is consumed.
 */
export function readTar(
  bytes: Buffer,
  maxEntries: number,
): { entries: ArchiveEntry[]; problem?: string } {
  const entries: ArchiveEntry[] = [];
  let problem: string | undefined;
  const parser = new Parser({
    strict: true,
    onReadEntry(entry) {
      const { path, type, linkpath } = entry;
      const chunks: Buffer[] = [];
      entry.on('end', () => {
        if (type === 'Directory' || problem) return;
        if (entries.length >= maxEntries) {
          problem = describeTooManyFiles(maxEntries);
          return;
        }
        const content = Buffer.concat(chunks);
        entries.push({ path, type, isLink: Boolean(linkpath), content });
      });
      entry.on('data', chunk => chunks.push(chunk));
    },
  });
  parser.on('error', () => {
    problem = DAMAGED;
  });
  parser.on('ignoredEntry', () => {
    problem ??= "The rest of the archive has a format that can't be shown.";
  });
  parser.end(bytes);
  if (entries.length === 0) problem ??= 'The archive has no files.';
  return { entries, problem };
}

export function describeTooManyFiles(limit: number): string {
  return `Only its first ${limit} files are shown.`;
}
