import { Transform, type TransformCallback } from 'node:stream';

/** How a line of Argo's executor begins, as text and as JSON. */
const STARTS = ['time=', '{"time":'];
/** The executor marks each of its lines. */
const MARK = /^(?:time=.* argo=true(?: |$)|\{"time":.*"argo":true[,}])/;
/** The executor writes no longer lines. */
const MAX_HELD = 4096;

/** Argo's executor writes to the log of the main container too. Leaves only what the step has written. */
export class ExecutorFilter extends Transform {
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
    const kept = lines.filter(line => this.#keeps(line)).join('');
    done(null, Buffer.from(kept, 'latin1'));
  }

  override _flush(done: TransformCallback): void {
    done(null, Buffer.from(MARK.test(this.#held) ? '' : this.#held, 'latin1'));
  }

  #keeps(line: string): boolean {
    const isWhole = line.endsWith('\n');
    const isRest = this.#isInLine;
    if (isRest || isWhole) {
      this.#isInLine = !isWhole;
      return isRest || line.length > MAX_HELD || !MARK.test(line.trimEnd());
    }
    const canMatch = STARTS.some(
      start => start.startsWith(line) || line.startsWith(start),
    );
    if (canMatch && line.length < MAX_HELD) {
      this.#held = line;
      return false;
    }
    this.#isInLine = line !== '';
    return true;
  }
}
