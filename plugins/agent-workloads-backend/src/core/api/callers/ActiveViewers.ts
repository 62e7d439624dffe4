import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Clock } from '../../runtime/Clock';
import type { WorkloadResource } from '../permissions/resource';
import type { Caller } from './CallerResolver';

/** Open pages poll at least every 30 seconds. */
const VIEWER_TTL_MS = 60_000;

const toKey = ({ cluster, namespace, name }: WorkloadRef) =>
  `${cluster}/${namespace}/${name}`;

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
  /** By name, the archived workloads that people are viewing, in the same order. */
  readonly #archived = new Map<string, { uid: string; until: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add({ person, readable }: Pick<Caller, 'person' | 'readable'>): void {
    if (!person) return;
    const until = this.#clock.now().getTime() + VIEWER_TTL_MS;
    this.#viewers.delete(person.userEntityRef);
    this.#viewers.set(person.userEntityRef, { readable, until });
  }

  /** Notes that a page shows an archived workload, which a new one with its name would replace. */
  addArchived(ref: WorkloadRef, uid: string): void {
    const now = this.#clock.now().getTime();
    for (const [key, { until }] of this.#archived) {
      if (until > now) break;
      this.#archived.delete(key);
    }
    this.#archived.delete(toKey(ref));
    this.#archived.set(toKey(ref), { uid, until: now + VIEWER_TTL_MS });
  }

  /** The UID of the archived workload with this name, if a page shows it. */
  findArchived(ref: WorkloadRef): string | undefined {
    const found = this.#archived.get(toKey(ref));
    return found && found.until > this.#clock.now().getTime()
      ? found.uid
      : undefined;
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
