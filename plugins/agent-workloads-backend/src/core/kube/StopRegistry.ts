import { ServiceUnavailableError } from '@backstage/errors';
import { isFinalPhase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { canonicalJson } from '../domain/digest';
import { getErrorMessage } from '../domain/text';
import type { StopState } from '../domain/workload/stop';
import type { ClusterStore } from './ClusterStore';
import { onlyWaitsAtGates } from '../domain/workload/urgency';
import { getCachedWorkflow } from './getCachedWorkflow';
import type { Lane } from '../runtime/WorkQueue';
import { repeat } from '../runtime/repeat';
import type { Service } from '../runtime/Service';
import { StopLease } from './StopLease';
import {
  covers,
  describeStop,
  mergeStops,
  toStopTarget,
  type StopTarget,
  type StoredStop,
} from '../domain/workload/storedStops';
import type { Clock } from '../runtime/Clock';
import type { LeaseNote } from './KubeLeaseNote';
import type { Sealer } from '../domain/workload/seals/Sealer';
import type { ObjectRef } from './storedObjects';

interface Options {
  clock: Clock;
  clusterClients: ReadonlyArray<{ store: ClusterStore; stopNote: LeaseNote }>;
  sealer: Sealer;
}

const POLL_MS = 1_000;

/** The stops of all clusters. Every cluster stores all of them, so one that was unreachable gets them from the others. */
export class StopRegistry {
  readonly leases: readonly StopLease[];
  readonly #clock: Clock;
  readonly #listeners = new Set<() => void>();
  /** Only a cluster's leader seals its stops anew. Replicas with different keys would undo each other's writes. */
  readonly #ledClusters = new Set<string>();
  #stopTimers: Array<() => void> = [];

  constructor({ clock, clusterClients, sealer }: Options) {
    this.#clock = clock;
    this.leases = clusterClients.map(
      ({ store, stopNote }) => new StopLease(store, stopNote, sealer),
    );
  }

  start(): void {
    this.#stopTimers = this.leases.map(lease =>
      repeat(this.#clock, POLL_MS, () =>
        // The API reports a cluster that lacks a stop, or doesn't answer.
        this.#write(lease, []).catch(() => {}),
      ),
    );
  }

  stop(): void {
    this.#stopTimers.forEach(stop => stop());
  }

  list(added: readonly StoredStop[] = []): StoredStop[] {
    const copies = this.leases.flatMap(({ copy }) => copy?.stops ?? []);
    return mergeStops([...copies, ...added]);
  }

  /** Any cluster that answers has all stops, so one request is enough. */
  async refresh(): Promise<StoredStop[]> {
    const leases = this.leases
      .filter(({ error }) => !error)
      .filter(({ copy }, index) => index === 0 || !copy);
    await Promise.allSettled(leases.map(lease => lease.read()));
    return this.list();
  }

  /** Rejects if no cluster has stored it. */
  async save(stop: StoredStop): Promise<void> {
    // A stop of everything covers whatever an invalid Lease had.
    const replacesInvalid = !stop.scope.cluster && !stop.releasedAt;
    const results = await Promise.allSettled(
      this.leases.map(lease => this.#write(lease, [stop], replacesInvalid)),
    );
    const errors = results.flatMap(result =>
      result.status === 'rejected' ? [getErrorMessage(result.reason)] : [],
    );
    if (errors.length === results.length)
      throw new ServiceUnavailableError(
        `No cluster confirmed the change. ${errors.join('. ')}`,
      );
  }

  /** Can be a few seconds old. Rejects if the cluster has never answered. */
  async getCached(target: StopTarget): Promise<StopState> {
    const lease = this.#findLease(target.cluster);
    const copy = lease?.copy ?? (await lease?.read());
    const stops = this.list().filter(stop => covers(stop, target));
    const active = stops.find(({ releasedAt }) => !releasedAt);
    return {
      periods: stops.map(stop => ({ ...stop, message: describeStop(stop) })),
      blocker: active
        ? `${describeStop(active)}. Nothing starts until it is released`
        : copy?.problem,
    };
  }

  /** Has every stop that was stored before this call. Rejects if the cluster doesn't answer. */
  async read(target: StopTarget): Promise<StopState> {
    await this.#findLease(target.cluster)?.read();
    return this.getCached(target);
  }

  /** Calls back when a stop starts or is released. Other replicas' changes take up to a second. */
  onChange(listener: () => void): void {
    let seen = canonicalJson(this.list());
    this.#listeners.add(() => {
      const before = seen;
      seen = canonicalJson(this.list());
      if (seen !== before) listener();
    });
  }

  /**
   * Reconciles the unfinished workloads when the stops change, running ones first. Only those that a stop ends are
   * urgent, because the admission check holds the gates of the others.
   */
  createController(
    store: ClusterStore,
    wake: (ref: ObjectRef, lane: Lane) => void,
  ): Service {
    let seen = canonicalJson([[], '']);
    const wakeIfChanged = () => {
      const problem = this.#findLease(store.name)?.copy?.problem ?? '';
      const current = canonicalJson([this.list(), problem]);
      if (current === seen) return;
      seen = current;
      const open = store.workloads
        .list()
        .filter(({ status }) => !isFinalPhase(status?.phase));
      const running = open.filter(({ status }) => status?.phase === 'Running');
      const active = this.list().filter(({ releasedAt }) => !releasedAt);
      for (const workload of new Set([...running, ...open])) {
        const target = toStopTarget(store.name, workload);
        const mustEnd =
          active.some(stop => covers(stop, target)) &&
          !onlyWaitsAtGates(workload, getCachedWorkflow(store, workload));
        wake(workload.metadata, mustEnd ? 'normal' : 'low');
      }
    };
    return {
      start: () => {
        this.#ledClusters.add(store.name);
        this.#listeners.add(wakeIfChanged);
      },
      stop: () => {
        this.#ledClusters.delete(store.name);
        this.#listeners.delete(wakeIfChanged);
      },
    };
  }

  async #write(
    lease: StopLease,
    added: readonly StoredStop[],
    replacesInvalid = false,
  ): Promise<void> {
    try {
      await lease.update(stored => this.list([...stored, ...added]), {
        replacesInvalid,
        reseals: this.#ledClusters.has(lease.store.name),
      });
    } finally {
      this.#listeners.forEach(listener => listener());
    }
  }

  #findLease(cluster: string): StopLease | undefined {
    return this.leases.find(({ store }) => store.name === cluster);
  }
}
