import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import type { Clock } from '../runtime/Clock';
import type { TokenLifetime } from '../domain/actions/planExecutionStep';

export interface ApproverCredential {
  user: string;
  credentials: BackstageCredentials;
}

interface CachedCredential extends ApproverCredential {
  keptAt: number;
  forget(): void;
}

/** Credentials must stay valid long enough to invoke an action. */
const EXPIRY_MARGIN_MS = 10_000;
/** For credentials without an expiry time. */
const DEFAULT_TTL_MS = 60 * 60_000;

/**
 * The credentials of each gate's last approver. They are kept only in the memory of the replica that received the
 * decision.
 */
export class ApproverCredentials {
  readonly #clock: Clock;
  readonly #byGate = new Map<string, CachedCredential>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  set(gate: string, { user, credentials }: ApproverCredential): void {
    this.delete(gate);
    const { expiresAt } = credentials;
    const keptAt = this.#clock.now().getTime();
    const ttlMs = expiresAt
      ? expiresAt.getTime() - keptAt - EXPIRY_MARGIN_MS
      : DEFAULT_TTL_MS;
    if (ttlMs <= 0) return;
    const forget = this.#clock.schedule(() => this.#byGate.delete(gate), ttlMs);
    this.#byGate.set(gate, { user, credentials, keptAt, forget });
  }

  get(gate: string): ApproverCredential | undefined {
    return this.#byGate.get(gate);
  }

  /** Undefined if the credentials of the gate don't expire. */
  getTokenLifetime(gate: string): TokenLifetime | undefined {
    const cached = this.#byGate.get(gate);
    const expiresAt = cached?.credentials.expiresAt;
    if (!expiresAt) return undefined;
    const now = this.#clock.now().getTime();
    return { leftMs: expiresAt.getTime() - now, keptMs: now - cached.keptAt };
  }

  listGates(): string[] {
    return [...this.#byGate.keys()];
  }

  /** With `expected`, deletes the credentials only if no newer ones have replaced them. */
  delete(gate: string, expected = this.get(gate)): void {
    if (this.get(gate) !== expected) return;
    this.#byGate.get(gate)?.forget();
    this.#byGate.delete(gate);
  }
}
