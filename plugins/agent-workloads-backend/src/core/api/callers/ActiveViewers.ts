import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { LRUCache } from 'lru-cache';
import type { Clock } from '../../runtime/Clock';
import { timedBy } from '../../runtime/timedBy';
import type { WorkloadResource } from '../permissions/resource';
import type { Caller } from './CallerResolver';

/** Open pages poll at least every 30 seconds. */
const VIEWER_TTL_MS = 60_000;
/** Any others see a change when their page polls. */
const MAX_VIEWERS = 10_000;

const toKey = ({ cluster, namespace, name }: WorkloadRef) =>
  `${cluster}/${namespace}/${name}`;

/**
 * The users who are currently viewing workloads. Each user's latest request determines what they
 * may read.
 */
export class ActiveViewers {
  /** By entity ref. */
  readonly #viewers: LRUCache<string, Caller['readable']>;
  /** By name, the UIDs of the archived workloads that people are viewing. */
  readonly #archived: LRUCache<string, string>;

  constructor(clock: Clock) {
    const options = { max: MAX_VIEWERS, ...timedBy(clock, VIEWER_TTL_MS) };
    this.#viewers = new LRUCache(options);
    this.#archived = new LRUCache(options);
  }

  add({ person, readable }: Pick<Caller, 'person' | 'readable'>): void {
    if (person) this.#viewers.set(person.userEntityRef, readable);
  }

  /** Notes that a page shows an archived workload, which a new one with its name would replace. */
  addArchived(ref: WorkloadRef, uid: string): void {
    this.#archived.set(toKey(ref), uid);
  }

  /** The UID of the archived workload with this name, if a page shows it. */
  findArchived(ref: WorkloadRef): string | undefined {
    return this.#archived.get(toKey(ref));
  }

  get isEmpty(): boolean {
    this.#viewers.purgeStale();
    return this.#viewers.size === 0;
  }

  /** The active viewers who may read the workload. */
  listReaders(workload: WorkloadResource): string[] {
    return [...this.#viewers]
      .reverse()
      .filter(([, readable]) => readable.includes(workload))
      .map(([person]) => person);
  }
}
