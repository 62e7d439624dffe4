import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import type { Clock } from '../runtime/Clock';
import type { TokenLifetime } from '../domain/actions/planExecutionStep';

/** The sign-in of an approver. */
export interface ApproverCredential {
  user: string;
  credentials: BackstageCredentials;
}

interface CachedCredential extends ApproverCredential {
  keptAt: number;
  forget(): void;
}

/** An action needs its sign-in for a moment. */
const EXPIRY_MARGIN_MS = 10_000;
/** For credentials that name no end. */
const DEFAULT_TTL_MS = 60 * 60_000;

/** The sign-in of the last approver of each gate. It stays in the memory of the replica that took the decision. */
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
    const left = expiresAt
      ? expiresAt.getTime() - keptAt - EXPIRY_MARGIN_MS
      : DEFAULT_TTL_MS;
    if (left <= 0) return;
    const forget = this.#clock.schedule(() => this.#byGate.delete(gate), left);
    this.#byGate.set(gate, { user, credentials, keptAt, forget });
  }

  get(gate: string): ApproverCredential | undefined {
    return this.#byGate.get(gate);
  }

  /** Undefined if the credentials of the gate don't expire. */
  getTokenLifetime(gate: string): TokenLifetime | undefined {
    const kept = this.#byGate.get(gate);
    const expiresAt = kept?.credentials.expiresAt;
    if (!expiresAt) return undefined;
    const now = this.#clock.now().getTime();
    return { leftMs: expiresAt.getTime() - now, keptMs: now - kept.keptAt };
  }

  listGates(): string[] {
    return [...this.#byGate.keys()];
  }

  /** With `which`, only if no newer sign-in has taken its place. */
  delete(gate: string, which = this.get(gate)): void {
    if (this.get(gate) !== which) return;
    this.#byGate.get(gate)?.forget();
    this.#byGate.delete(gate);
  }
}
