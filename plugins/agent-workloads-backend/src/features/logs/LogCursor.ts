/** Enough to find the position again, even if many lines are identical. */
const MAX_TAIL_BYTES = 4096;

/** Tracks a reader's position in a log, so that it can resume in a copy of the log. */
export class LogCursor {
  #bytes = 0;
  #tail: Buffer = Buffer.alloc(0);

  advance(chunk: Buffer): void {
    this.#bytes += chunk.length;
    const end =
      chunk.length >= MAX_TAIL_BYTES
        ? chunk
        : Buffer.concat([this.#tail, chunk]);
    this.#tail = Buffer.from(end.subarray(-MAX_TAIL_BYTES));
  }

  /**
   * Yields the part of the copy that has not been read yet. Returns false if the copy lacks what was read. The reader
   * may have started in the middle, so the position can be later in the copy, but not earlier.
   */
  async *resumeFrom(
    copy: AsyncIterable<Buffer>,
  ): AsyncGenerator<Buffer, boolean> {
    const wanted = this.#tail;
    let skip = this.#bytes - wanted.length;
    let window: Buffer = Buffer.alloc(0);
    let found = false;
    for await (const chunk of copy) {
      if (found) {
        yield chunk;
        continue;
      }
      const part = chunk.subarray(skip);
      skip = Math.max(0, skip - chunk.length);
      window = Buffer.concat([window, part]);
      const index = window.indexOf(wanted);
      found = index >= 0;
      window = window.subarray(
        found
          ? index + wanted.length
          : Math.max(0, window.length - wanted.length + 1),
      );
      if (found && window.length > 0) yield window;
    }
    return found || wanted.length === 0;
  }
}
