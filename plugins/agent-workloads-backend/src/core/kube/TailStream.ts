import { Transform, type TransformCallback } from 'node:stream';

/** Bounds memory use, because lines can be long. */
const MAX_BYTES = 8 * 1024 * 1024;
const NEWLINE = 10;

/** Passes on the last lines of a log, once the log has ended. */
export class TailStream extends Transform {
  readonly #count: number;
  #chunks: Buffer[] = [];
  #size = 0;

  constructor(count: number) {
    super();
    this.#count = count;
  }

  override _transform(
    chunk: Buffer,
    _encoding: BufferEncoding,
    done: TransformCallback,
  ): void {
    this.#chunks.push(chunk);
    this.#size += chunk.length;
    while (this.#size - (this.#chunks[0]?.length ?? 0) > MAX_BYTES)
      this.#size -= this.#chunks.shift()?.length ?? 0;
    done();
  }

  override _flush(done: TransformCallback): void {
    done(null, takeLastLines(Buffer.concat(this.#chunks), this.#count));
  }
}

/** All bytes, if there are fewer lines. */
export function takeLastLines(log: Buffer, count: number): Buffer {
  // The newline at the very end starts no line.
  let start = log.length - 1;
  for (let lines = 0; lines < count; lines += 1) {
    if (start <= 0) return log;
    start = log.lastIndexOf(NEWLINE, start - 1);
  }
  return log.subarray(start + 1);
}
