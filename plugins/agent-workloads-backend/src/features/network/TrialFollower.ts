import { getErrorMessage } from '../../core/domain/text';
import { repeat } from '../../core/runtime/repeat';
import type { NetworkServices } from './services';
import { TRIAL_TIMEOUT_SECONDS } from './assessTrial';
import { refreshTrial, type TrialTarget } from './refreshTrial';

const POLL_INTERVAL_MS = 5_000;

/** Records the outcome of the trials that this replica started, even if nobody waits for it. After a crash, the next read does. */
export class TrialFollower {
  readonly #services: NetworkServices;
  readonly #polls = new Map<string, () => void>();

  constructor(services: NetworkServices) {
    this.#services = services;
  }

  follow(target: TrialTarget): void {
    const { clock, logger } = this.#services;
    const { namespace, namespaceUid: key } = target;
    const giveUpAt = clock.now().getTime() + 2 * TRIAL_TIMEOUT_SECONDS * 1000;
    this.#polls.get(key)?.();
    const stop = repeat(clock, POLL_INTERVAL_MS, async () => {
      try {
        if ((await refreshTrial(this.#services, target))?.running) return;
      } catch (error) {
        logger.warn('Failed to read trial run', {
          namespace,
          error: getErrorMessage(error),
        });
        if (clock.now().getTime() < giveUpAt) return;
      }
      stop();
      if (this.#polls.get(key) === stop) this.#polls.delete(key);
    });
    this.#polls.set(key, stop);
  }

  async stop(): Promise<void> {
    this.#polls.forEach(stop => stop());
    this.#polls.clear();
  }
}
