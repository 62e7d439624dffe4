import { ServiceUnavailableError } from '@backstage/errors';
import { isFinalPhase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { canonicalJson } from '../domain/digest';
import { getErrorMessage } from '../domain/text';
import type { StopState } from '../domain/workload/stop';
import type { ClusterStore } from './ClusterStore';
import { onlyWaitsAtGates } from '../domain/workload/urgency';
import { getCachedWorkflow } from './getCachedWorkflow';
import { listTargetCalls } from './listTargetCalls';
import type { Lane } from '../runtime/WorkQueue';
import { repeat } from '../runtime/repeat';
import type { Service } from '../runtime/Service';
import { StopLease } from './StopLease';
import {
  covers,
  describeCall,
  describeStop,
  followCluster,
  mayHaveHeld,
  mergeStops,
  toStopTarget,
  type StopTarget,
  type StoredStop,
  type TargetCalls,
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

  /** The stops, with today's names of their clusters. */
  list(): StoredStop[] {
    const uids = this.#listClusterUids();
    return this.#merge([]).map(stop => followCluster(stop, uids));
  }

  covers(stop: StoredStop, target: StopTarget): boolean {
    return covers(stop, target, this.#createCallReader(target));
  }

  /** True if a stop may have held an approval of the target that was given at this time. */
  mayHaveHeld(target: StopTarget, approvedAt: string): boolean {
    const listCalls = this.#createCallReader(target);
    const coversTarget = (stop: StoredStop) => covers(stop, target, listCalls);
    return mayHaveHeld(this.list(), coversTarget, approvedAt);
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
    const listCalls = this.#createCallReader(target);
    const stops = this.list().filter(stop => covers(stop, target, listCalls));
    const describe = (stop: StoredStop) =>
      describeStop(stop) + describeCall(stop, target, listCalls);
    const [active, another] = stops.filter(({ releasedAt }) => !releasedAt);
    const released = another ? 'it and the later stops are' : 'it is';
    return {
      periods: stops.map(stop => ({ ...stop, message: describe(stop) })),
      blocker: active
        ? `${describe(active)}. Nothing starts until ${released} released`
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
          active.some(stop => this.covers(stop, target)) &&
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
      await lease.update(stored => this.#merge([...stored, ...added]), {
        replacesInvalid,
        reseals: this.#ledClusters.has(lease.store.name),
      });
    } finally {
      this.#listeners.forEach(listener => listener());
    }
  }

  /** The stops as they are stored. Their scopes keep the old names, or replicas with different configs would undo each other's writes. */
  #merge(added: readonly StoredStop[]): StoredStop[] {
    const copies = this.leases.flatMap(({ copy }) => copy?.stops ?? []);
    const uids = this.#listClusterUids();
    return mergeStops([...copies, ...added]).map(stop => {
      const clusterUid = stop.clusterUid ?? uids.get(stop.scope.cluster ?? '');
      return clusterUid ? { ...stop, clusterUid } : stop;
    });
  }

  #listClusterUids(): Map<string, string | undefined> {
    return new Map(
      this.leases.map(({ store, copy }) => [
        store.name,
        // A Lease can be read only once its cluster is identified.
        copy && store.clusterUid,
      ]),
    );
  }

  /** Reads the templates at most once, and only for a stop of another pipeline in the target's namespace. */
  #createCallReader(target: StopTarget): () => TargetCalls {
    const store = this.#findLease(target.cluster)?.store;
    let calls: TargetCalls | undefined;
    return () =>
      (calls ??= store ? listTargetCalls(store, target) : { names: [] });
  }

  #findLease(cluster: string): StopLease | undefined {
    return this.leases.find(({ store }) => store.name === cluster);
  }
}
