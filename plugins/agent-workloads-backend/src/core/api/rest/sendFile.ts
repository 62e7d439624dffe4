import { pipeline } from 'node:stream/promises';
import { create as formatDisposition } from 'content-disposition';
import type { Response } from 'express';
import type { OpenFile } from '../artifacts/readArtifacts';

/** How long a download may be idle. Node may need twice as long to notice. */
const IDLE_TIMEOUT_MS = 30_000;

/** Sends a file so that no browser runs it. */
export async function sendFile(
  res: Response,
  file: OpenFile,
  options: { download: boolean; idleTimeoutMs?: number },
): Promise<void> {
  const { download, idleTimeoutMs = IDLE_TIMEOUT_MS } = options;
  const { serving, range, length, body } = file;
  const type = download || serving.attachment ? 'attachment' : 'inline';
  res.status(range ? 206 : 200).set({
    'Accept-Ranges': 'bytes',
    'Cache-Control': 'private, no-store',
    'Content-Disposition': formatDisposition(file.fileName, { type }),
    'Content-Length': String(range ? range.end - range.start + 1 : length),
    'Content-Security-Policy': "default-src 'none'; sandbox",
    'Content-Type': serving.contentType,
    'X-Content-Type-Options': 'nosniff',
    ...(range && {
      'Content-Range': `bytes ${range.start}-${range.end}/${length}`,
    }),
  });
  // On a timeout, Node closes the connection.
  res.setTimeout(idleTimeoutMs);
  try {
    await pipeline(body, res);
  } catch {
    // The headers are sent, so the status can't change. The cut connection shows that the file is incomplete.
    res.destroy();
  }
}
