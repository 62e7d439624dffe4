import type { Clock } from './Clock';

/** The fields of a Kubernetes Lease that an election needs. */
export interface LeaseRecord {
  holder: string | undefined;
  renewedAt: Date | undefined;
  durationSeconds: number;
  transitions: number;
  /** For optimistic locking. */
  resourceVersion: string;
}

/** Reads and writes one Lease. A write resolves to false if another writer was faster. */
export interface LeaseLock {
  /** `foreign`: never take this Lease, even if its holder is gone. */
  read(): Promise<LeaseRecord | 'foreign' | undefined>;
  create(lease: Omit<LeaseRecord, 'resourceVersion'>): Promise<boolean>;
  update(lease: LeaseRecord): Promise<boolean>;
}

export interface LeaderElectorOptions {
  port: LeaseLock;
  clock: Clock;
  identity: string;
  /** Takes the Lease immediately, from any holder. */
  isSoleCandidate?: boolean;
  onElected(): void;
  onLost(): void;
  onError(error: unknown): void;
  durationMs?: number;
}

/**
 * Elects one replica. A leader that can't renew for two thirds of the duration steps down, before another replica may
 * take over. A candidate counts the duration from when it saw the Lease change, so the clocks need not agree.
 */
export class LeaderElector {
  readonly #options: LeaderElectorOptions;
  readonly #durationMs: number;
  #cancel: (() => void) | undefined;
  #observed: { version: string; at: number } | undefined;
  #cancelRenewDeadline: (() => void) | undefined;
  #leading = false;
  #stopped = true;
  #currentAttempt: Promise<void> = Promise.resolve();

  constructor(options: LeaderElectorOptions) {
    this.#options = options;
    this.#durationMs = options.durationMs ?? 15_000;
  }

  get leading(): boolean {
    return this.#leading;
  }

  start(): void {
    this.#stopped = false;
    this.#currentAttempt = this.#runElectionLoop();
  }

  /** Releases the Lease, so that the next replica need not wait. */
  async stop(): Promise<void> {
    this.#stopped = true;
    this.#cancel?.();
    this.#cancelRenewDeadline?.();
    await this.#currentAttempt;
    if (!this.#leading) return;
    this.#setLeading(false);
    try {
      const lease = await this.#options.port.read();
      if (lease !== 'foreign' && lease?.holder === this.#options.identity)
        await this.#options.port.update({ ...lease, holder: undefined });
    } catch (error) {
      this.#options.onError(error);
    }
  }

  async #runElectionLoop(): Promise<void> {
    try {
      const held = await this.#tryAcquireOrRenew();
      this.#cancelRenewDeadline?.();
      if (held && !this.#stopped) this.#extendLeadership();
      else if (!held) this.#setLeading(false);
    } catch (error) {
      this.#options.onError(error);
    }
    if (this.#stopped) return;
    this.#cancel = this.#options.clock.schedule(() => {
      this.#currentAttempt = this.#runElectionLoop();
    }, this.#durationMs / 5);
  }

  /** Schedules the step-down, so that it happens in time even if the next renewal hangs. */
  #extendLeadership(): void {
    this.#cancelRenewDeadline = this.#options.clock.schedule(
      () => this.#setLeading(false),
      (this.#durationMs * 2) / 3,
    );
    this.#setLeading(true);
  }

  async #tryAcquireOrRenew(): Promise<boolean> {
    const { port, identity, clock, isSoleCandidate } = this.#options;
    const ownLease = {
      holder: identity,
      renewedAt: clock.now(),
      durationSeconds: Math.round(this.#durationMs / 1000),
    };
    const lease = await port.read();
    if (lease === 'foreign') return false;
    if (!lease) return port.create({ ...ownLease, transitions: 0 });
    if (lease.holder === identity)
      return port.update({ ...lease, ...ownLease });
    if (lease.holder && !isSoleCandidate && !this.#isExpired(lease))
      return false;
    return port.update({
      ...lease,
      ...ownLease,
      transitions: lease.transitions + 1,
    });
  }

  #isExpired(lease: LeaseRecord): boolean {
    if (this.#observed?.version !== lease.resourceVersion) {
      this.#observed = { version: lease.resourceVersion, at: this.#now() };
      return false;
    }
    return this.#now() - this.#observed.at >= lease.durationSeconds * 1000;
  }

  #setLeading(leading: boolean): void {
    if (this.#leading === leading) return;
    this.#leading = leading;
    if (leading) this.#options.onElected();
    else this.#options.onLost();
  }

  #now(): number {
    return this.#options.clock.now().getTime();
  }
}
