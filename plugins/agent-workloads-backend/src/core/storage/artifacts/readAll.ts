import type { Readable } from 'node:stream';
import { ConflictError } from '@backstage/errors';

/** Reads a whole stream. Throws if it is longer than `maxBytes`. */
export async function readAll(
  body: Readable,
  maxBytes: number,
): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of body) {
    const bytes = Buffer.from(chunk);
    length += bytes.length;
    if (length > maxBytes) {
      body.destroy();
      throw new ConflictError(
        `The object is longer than expected (${maxBytes} bytes)`,
      );
    }
    chunks.push(bytes);
  }
  return Buffer.concat(chunks);
}
