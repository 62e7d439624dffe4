import { Transform, type TransformCallback } from 'node:stream';

/** How a line of Argo's executor begins, as text and as JSON. Argo 3 sorts the keys of JSON. */
const EXECUTOR_LINE_PREFIXES = ['time=', '{"time":', '{"argo":true,'];
/** The executor marks each of its lines. */
const EXECUTOR_LINE_PATTERN =
  /^(?:time=.* argo=true(?: |$)|\{"time":.*"argo":true[,}]|\{"argo":true,.*"time":)/;
/** The executor never writes longer lines. */
const MAX_EXECUTOR_LINE_LENGTH = 4096;

/** Argo's executor writes to the log of the main container too. Leaves only what the step has written. */
export class ExecutorLogFilter extends Transform {
  /** The start of a line that can still be one of the executor. */
  #held = '';
  #isInLine = false;

  override _transform(
    chunk: Buffer,
    _encoding: BufferEncoding,
    done: TransformCallback,
  ): void {
    // Latin 1 keeps each byte, even if a chunk ends within a character.
    const lines = (this.#held + chunk.toString('latin1')).split(/(?<=\n)/);
    this.#held = '';
    const kept = lines.filter(line => this.#shouldKeep(line)).join('');
    done(null, Buffer.from(kept, 'latin1'));
  }

  override _flush(done: TransformCallback): void {
    done(
      null,
      Buffer.from(
        EXECUTOR_LINE_PATTERN.test(this.#held) ? '' : this.#held,
        'latin1',
      ),
    );
  }

  #shouldKeep(line: string): boolean {
    const isWhole = line.endsWith('\n');
    const isRest = this.#isInLine;
    if (isRest || isWhole) {
      this.#isInLine = !isWhole;
      return (
        isRest ||
        line.length > MAX_EXECUTOR_LINE_LENGTH ||
        !EXECUTOR_LINE_PATTERN.test(line.trimEnd())
      );
    }
    const canMatch = EXECUTOR_LINE_PREFIXES.some(
      start => start.startsWith(line) || line.startsWith(start),
    );
    if (canMatch && line.length < MAX_EXECUTOR_LINE_LENGTH) {
      this.#held = line;
      return false;
    }
    this.#isInLine = line !== '';
    return true;
  }
}
