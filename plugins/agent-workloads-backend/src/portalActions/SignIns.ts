import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import type { Clock } from '../controller/Clock';

/** The sign-in of an approver. */
export interface SignIn {
  user: string;
  credentials: BackstageCredentials;
}

/** An action needs its sign-in for a moment. */
const MARGIN_MS = 10_000;
/** For credentials that name no end. */
const LONGEST_MS = 60 * 60_000;

/** The sign-in of the last approver of each gate. It stays in the memory of the replica that took the decision. */
export class SignIns {
  readonly #clock: Clock;
  readonly #byGate = new Map<string, SignIn & { forget(): void }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  keep(gate: string, { user, credentials }: SignIn): void {
    this.forget(gate);
    const { expiresAt } = credentials;
    const left = expiresAt
      ? expiresAt.getTime() - this.#clock.now().getTime() - MARGIN_MS
      : LONGEST_MS;
    if (left <= 0) return;
    const forget = this.#clock.schedule(() => this.#byGate.delete(gate), left);
    this.#byGate.set(gate, { user, credentials, forget });
  }

  of(gate: string): SignIn | undefined {
    return this.#byGate.get(gate);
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
