import { createHmac, timingSafeEqual } from 'node:crypto';
import { canonicalJson } from '../../domain/digest';
import type {
  SealKind,
  SealScope,
  Sealer,
} from '../../domain/workload/seals/Sealer';

/** Shorter keys can be guessed. */
export const MIN_KEY_LENGTH = 32;

/** Seals with HMAC-SHA-256 under one key, and also accepts the seals of retired keys. */
export class HmacSealer implements Sealer {
  readonly #key: string;
  readonly #retired: readonly HmacSealer[];

  constructor(key: string, retiredKeys: readonly string[] = []) {
    if (key.length < MIN_KEY_LENGTH)
      throw new TypeError(
        `The integrity key needs at least ${MIN_KEY_LENGTH} characters`,
      );
    this.#key = key;
    this.#retired = retiredKeys.map(retired => new HmacSealer(retired));
  }

  /** Identifies the key without revealing it. */
  get fingerprint(): string {
    return createHmac('sha256', this.#key)
      .update('agent-workloads key fingerprint')
      .digest('hex')
      .slice(0, 16);
  }

  get retiredFingerprints(): string[] {
    return this.#retired.map(({ fingerprint }) => fingerprint);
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
    return this.findSealer(kind, scope, content, mac) !== undefined;
  }

  findSealer(
    kind: SealKind,
    scope: SealScope,
    content: unknown,
    mac: string | undefined,
  ): Sealer | undefined {
    if (typeof mac !== 'string') return undefined;
    const given = Buffer.from(mac, 'utf8');
    return [this, ...this.#retired].find(sealer => {
      const expected = Buffer.from(sealer.seal(kind, scope, content), 'utf8');
      return (
        expected.length === given.length && timingSafeEqual(expected, given)
      );
    });
  }
}
