import { createHmac, timingSafeEqual } from 'node:crypto';
import { canonicalJson } from '../../domain/digest';
import type { SealKind, SealScope, Sealer } from '../../domain/seals/Sealer';

/** Shorter keys can be guessed. */
export const MIN_KEY_LENGTH = 32;

/** Seals with HMAC-SHA-256 under one key. */
export class HmacSealer implements Sealer {
  readonly #key: string;

  constructor(key: string) {
    if (key.length < MIN_KEY_LENGTH)
      throw new TypeError(
        `The integrity key needs at least ${MIN_KEY_LENGTH} characters`,
      );
    this.#key = key;
  }

  /** Identifies the key without revealing it. */
  get fingerprint(): string {
    return createHmac('sha256', this.#key)
      .update('agent-workloads key fingerprint')
      .digest('hex')
      .slice(0, 16);
  }

  seal(kind: SealKind, scope: SealScope, content: unknown): string {
    return createHmac('sha256', this.#key)
      .update(canonicalJson({ kind, place: scope, content }), 'utf8')
      .digest('hex');
  }

  verify(
    kind: SealKind,
    scope: SealScope,
    content: unknown,
    mac: string | undefined,
  ): boolean {
    if (typeof mac !== 'string') return false;
    const expected = Buffer.from(this.seal(kind, scope, content), 'utf8');
    const given = Buffer.from(mac, 'utf8');
    return expected.length === given.length && timingSafeEqual(expected, given);
  }
}
