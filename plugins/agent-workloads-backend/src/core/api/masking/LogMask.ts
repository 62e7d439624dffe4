import { Transform, type TransformCallback } from 'node:stream';
import { createSecretMask } from '../../domain/run/masking/createSecretMask';
import { maskAssignments } from '../../domain/run/masking/maskAssignments';
import { trimAfterCut, trimBeforeCut } from './cutEdges';
import { findOpenKey, maskPrivateKeys, mayBeRestOfKey } from './privateKeys';

/** A longer line loses its middle. The page could not show it, and a secret must be in memory as a whole to be found. */
const LINE_START_LENGTH = 256 * 1024;
const LINE_END_LENGTH = 4096;

/**
 * Replaces secrets in a log by `***` and cuts very long lines. Passes on whole lines only, because a secret may be in
 * two chunks. Needs the same memory for a log of any size.
 */
export class LogMask extends Transform {
  readonly #mask: (text: string) => string;
  /** Both ends of a line that is still incomplete. */
  #line = { start: '', end: '', length: 0 };
  /** Whole lines that may belong to a private key, and wait for its END line. */
  #held = '';
  #isAtStart = true;

  /** `secrets` are the values that the backend knows. `byName` also masks what follows a name such as `token:`. */
  constructor(secrets: readonly string[], { byName = false } = {}) {
    super();
    const maskSecrets = createSecretMask(secrets);
    const maskOthers = byName
      ? (text: string) => maskAssignments(maskSecrets(text))
      : maskSecrets;
    this.#mask = text => maskPrivateKeys(text, maskOthers);
  }

  /** Masks a whole text instead of a stream, and cuts no lines. */
  maskText(text: string): string {
    const bytes = Buffer.from(text, 'utf8').toString('latin1');
    return Buffer.from(this.#mask(bytes), 'latin1').toString('utf8');
  }

  override _transform(
    chunk: Buffer,
    _encoding: BufferEncoding,
    done: TransformCallback,
  ): void {
    // Latin 1 keeps each byte, even if a chunk ends within a character.
    const text = chunk.toString('latin1');
    const first = text.indexOf('\n');
    if (first < 0) {
      this.#bufferPartialLine(text);
      done();
      return;
    }
    const last = text.lastIndexOf('\n') + 1;
    this.#bufferPartialLine(text.slice(0, first));
    const lines = this.#held + this.#takeLine() + text.slice(first, last);
    this.#bufferPartialLine(text.slice(last));
    this.#isAtStart &&= mayBeRestOfKey(lines);
    const ready = this.#isAtStart ? 0 : (findOpenKey(lines) ?? lines.length);
    this.#held = lines.slice(ready);
    done(null, Buffer.from(this.#mask(lines.slice(0, ready)), 'latin1'));
  }

  override _flush(done: TransformCallback): void {
    done(
      null,
      Buffer.from(this.#mask(this.#held + this.#takeLine()), 'latin1'),
    );
  }

  #bufferPartialLine(part: string): void {
    const { start, end, length } = this.#line;
    const room = LINE_START_LENGTH - start.length;
    this.#line = {
      start: start + part.slice(0, room),
      end: (end + part.slice(room)).slice(-LINE_END_LENGTH),
      length: length + part.length,
    };
  }

  #takeLine(): string {
    const { start, end, length } = this.#line;
    this.#line = { start: '', end: '', length: 0 };
    if (length === start.length + end.length) return start + end;
    return [
      trimBeforeCut(this.#mask(start)),
      // The line is masked again. Without the dots, the note could pass for the value of a `password:` before it.
      `... [portal: the middle of this line of ${length} bytes is left out]`,
      trimAfterCut(this.#mask(end)),
    ].join(' ');
  }
}
