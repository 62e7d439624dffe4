import type { Clock } from '../../runtime/Clock';
import type { WorkloadResource } from '../permissions/resource';
import type { Caller } from './CallerResolver';

/** Open pages ask at least every 15 seconds. */
const VIEWER_TTL_MS = 60_000;

/** The people who look at workloads now. Their last requests say what each of them may read. */
export class ActiveViewers {
  readonly #clock: Clock;
  /** By entity ref. Who asked last comes last. */
  readonly #looks = new Map<
    string,
    Pick<Caller, 'readable'> & { until: number }
  >();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add({ person, readable }: Caller): void {
    if (!person) return;
    const until = this.#clock.now().getTime() + VIEWER_TTL_MS;
    this.#looks.delete(person.userEntityRef);
    this.#looks.set(person.userEntityRef, { readable, until });
  }

  get isEmpty(): boolean {
    const now = this.#clock.now().getTime();
    for (const [person, { until }] of this.#looks) {
      if (until > now) break;
      this.#looks.delete(person);
    }
    return this.#looks.size === 0;
  }

  /** Those who may read the workload. */
  listReaders(workload: WorkloadResource): string[] {
    if (this.isEmpty) return [];
    return [...this.#looks]
      .filter(([, { readable }]) => readable.includes(workload))
      .map(([person]) => person);
  }
}
