import type { PolicyEngine } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { LoggerService } from '@backstage/backend-plugin-api';
import type { Clock } from '../runtime/Clock';
import { withDeadline } from './withDeadline';

/** Health of the policy engine, as this replica sees it. */
export interface PolicyHealthStatus {
  engine: string;
  healthy: boolean;
  message?: string;
}

/** Minimum time between two probes, however often the health is requested. */
const CACHE_TTL_MS = 15_000;
/** Short, because the UI waits for this probe. */
const PROBE_TIMEOUT_MS = 2_000;

/** Checks whether the policy engine is available, and logs when that changes. */
export class PolicyHealth {
  readonly #engine: PolicyEngine;
  readonly #clock: Clock;
  readonly #logger: LoggerService;
  #last: { at: number; state: Promise<PolicyHealthStatus> } | undefined;
  #wasHealthy = true;

  constructor(options: {
    engine: PolicyEngine;
    clock: Clock;
    logger: LoggerService;
  }) {
    this.#engine = options.engine;
    this.#clock = options.clock;
    this.#logger = options.logger;
  }

  /** Never rejects. Takes at most two seconds. */
  read(): Promise<PolicyHealthStatus> {
    const at = this.#clock.now().getTime();
    if (!this.#last || at - this.#last.at >= CACHE_TTL_MS) {
      this.#last = { at, state: this.#probe() };
    }
    return this.#last.state;
  }

  async #probe(): Promise<PolicyHealthStatus> {
    const { engine } = this.#engine;
    try {
      await withDeadline(
        {
          signal: new AbortController().signal,
          timeoutMs: PROBE_TIMEOUT_MS,
          timedOut: `${engine} did not answer within ${PROBE_TIMEOUT_MS} ms`,
        },
        async signal => this.#engine.probe?.({ signal }),
      );
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      if (this.#wasHealthy) {
        this.#logger.warn('Policy engine is unavailable', { engine, message });
      }
      this.#wasHealthy = false;
      return { engine, healthy: false, message };
    }
    if (!this.#wasHealthy) {
      this.#logger.info('Policy engine is available again', { engine });
    }
    this.#wasHealthy = true;
    return { engine, healthy: true };
  }
}
