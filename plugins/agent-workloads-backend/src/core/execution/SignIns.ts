import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import type { Clock } from '../runtime/Clock';
import type { TokenLifetime } from '../domain/portalActions/nextMove';

/** The sign-in of an approver. */
export interface SignIn {
  user: string;
  credentials: BackstageCredentials;
}

interface KeptSignIn extends SignIn {
  keptAt: number;
  forget(): void;
}

/** An action needs its sign-in for a moment. */
const MARGIN_MS = 10_000;
/** For credentials that name no end. */
const LONGEST_MS = 60 * 60_000;

/** The sign-in of the last approver of each gate. It stays in the memory of the replica that took the decision. */
export class SignIns {
  readonly #clock: Clock;
  readonly #byGate = new Map<string, KeptSignIn>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  keep(gate: string, { user, credentials }: SignIn): void {
    this.forget(gate);
    const { expiresAt } = credentials;
    const keptAt = this.#clock.now().getTime();
    const left = expiresAt
      ? expiresAt.getTime() - keptAt - MARGIN_MS
      : LONGEST_MS;
    if (left <= 0) return;
    const forget = this.#clock.schedule(() => this.#byGate.delete(gate), left);
    this.#byGate.set(gate, { user, credentials, keptAt, forget });
  }

  of(gate: string): SignIn | undefined {
    return this.#byGate.get(gate);
  }

  /** Undefined if the credentials of the gate don't expire. */
  lifetimeAt(gate: string): TokenLifetime | undefined {
    const kept = this.#byGate.get(gate);
    const expiresAt = kept?.credentials.expiresAt;
    if (!expiresAt) return undefined;
    const now = this.#clock.now().getTime();
    return { leftMs: expiresAt.getTime() - now, keptMs: now - kept.keptAt };
  }

  gates(): string[] {
    return [...this.#byGate.keys()];
  }

  /** With `which`, only if no newer sign-in has taken its place. */
  forget(gate: string, which = this.of(gate)): void {
    if (this.of(gate) !== which) return;
    this.#byGate.get(gate)?.forget();
    this.#byGate.delete(gate);
  }
}
