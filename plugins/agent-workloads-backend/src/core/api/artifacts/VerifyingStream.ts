import { createHash } from 'node:crypto';
import { Transform, type TransformCallback } from 'node:stream';
import { ConflictError } from '@backstage/errors';

/**
 * Passes bytes on and checks their digest. Holds back the last chunk until the digest matches, so that nobody gets a
 * complete file that differs from the recorded one.
 */
export class VerifyingStream extends Transform {
  readonly #sha256: string;
  readonly #hash = createHash('sha256');
  #held: Buffer | undefined;

  constructor(sha256: string) {
    super();
    this.#sha256 = sha256;
  }

  override _transform(
    chunk: Buffer,
    _encoding: BufferEncoding,
    done: TransformCallback,
  ): void {
    this.#hash.update(chunk);
    const ready = this.#held;
    this.#held = chunk;
    done(null, ready);
  }

  override _flush(done: TransformCallback): void {
    if (this.#hash.digest('hex') !== this.#sha256) {
      done(createDigestMismatchError());
      return;
    }
    done(null, this.#held);
  }
}

/** Throws if the bytes are not those that the step recorded. */
export function assertDigest(bytes: Buffer, sha256: string): void {
  if (createHash('sha256').update(bytes).digest('hex') !== sha256) {
    throw createDigestMismatchError();
  }
}

function createDigestMismatchError(): Error {
  return new ConflictError(
    "This file was changed after the step stored it, so it isn't shown.",
  );
}
