import type { Clock } from '../../runtime/Clock';
import type { WorkloadResource } from '../permissions/resource';
import type { Caller } from './CallerResolver';

/** Open pages poll at least every 15 seconds. */
const VIEWER_TTL_MS = 60_000;

/**
 * The users who are currently viewing workloads. Each user's latest request determines what they
 * may read.
 */
export class ActiveViewers {
  readonly #clock: Clock;
  /** By entity ref, ordered from the oldest request to the newest. */
  readonly #viewers = new Map<
    string,
    Pick<Caller, 'readable'> & { until: number }
  >();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add({ person, readable }: Caller): void {
    if (!person) return;
    const until = this.#clock.now().getTime() + VIEWER_TTL_MS;
    this.#viewers.delete(person.userEntityRef);
    this.#viewers.set(person.userEntityRef, { readable, until });
  }

  get isEmpty(): boolean {
    const now = this.#clock.now().getTime();
    for (const [person, { until }] of this.#viewers) {
      if (until > now) break;
      this.#viewers.delete(person);
    }
    return this.#viewers.size === 0;
  }

  /** The active viewers who may read the workload. */
  listReaders(workload: WorkloadResource): string[] {
    if (this.isEmpty) return [];
    return [...this.#viewers]
      .filter(([, { readable }]) => readable.includes(workload))
      .map(([person]) => person);
  }
}
