import { setImmediate as immediately } from 'node:timers/promises';
import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getClosingTime } from '../../domain/gate/deadlines';
import type { Clusters } from '../../kube/Clusters';
import type { ClusterStore } from '../../kube/ClusterStore';
import { toResourceRef, type WorkloadRef } from '../permissions/resource';
import { createRowComparator, type SortedRow } from './paginateRows';
import type { WorkloadSnapshot } from './WorkloadSnapshot';

/** Nobody notices how long fewer changes take. */
const PREFETCH_THRESHOLD = 100;

const newestFirst = createRowComparator('-created');

/** Workloads in the same state, for which each person has the same rights. */
export interface WorkloadGroup<T> {
  key: string;
  rows: Set<WorkloadIndexRow<T>>;
}

export interface WorkloadIndexRow<T> extends SortedRow {
  seen: T;
  alike: WorkloadGroup<T>;
  /** When its next gate closes, in milliseconds. */
  closes: number;
}

/**
 * The workloads of all clusters, ready for lists: sorted, and in groups, so that a list asks once for all that are alike.
 * Works only for workloads that changed since the last list.
 */
export class WorkloadIndex<T extends WorkloadSnapshot> {
  readonly #find: (ref: WorkloadRef) => T | undefined;
  readonly #changed = new Map<string, WorkloadRef>();
  /** Those of them that nobody has read since. */
  readonly #unread = new Map<string, WorkloadRef>();
  readonly #known = new Map<string, WorkloadIndexRow<T>>();
  readonly #groups = new Map<string, WorkloadGroup<T>>();
  #newestFirst: ReadonlyArray<WorkloadIndexRow<T>> = [];
  #closes = Infinity;
  #preparing: Promise<void> | undefined;

  constructor(clusters: Clusters, find: (ref: WorkloadRef) => T | undefined) {
    this.#find = find;
    clusters.forEach(store => this.#watchCluster(store));
  }

  /** The next list looks at this workload again. */
  invalidate(ref: WorkloadRef): void {
    const key = toResourceRef(ref);
    this.#changed.set(key, ref);
    this.#unread.set(key, ref);
    if (this.#unread.size < PREFETCH_THRESHOLD) return;
    this.#preparing ??= this.#prefetch()
      // Lists report it.
      .catch(() => {})
      .finally(() => {
        this.#preparing = undefined;
      });
  }

  /** Checks seals one by one. Otherwise the first list after a start would do it for thousands, and block Backstage. */
  async #prefetch(): Promise<void> {
    await immediately();
    for (const [key, ref] of this.#unread) {
      this.#unread.delete(key);
      // Nobody saw it in a list, and it is gone.
      if (!this.#find(ref) && !this.#known.has(key)) this.#changed.delete(key);
      await immediately();
    }
  }

  read(now: Date): {
    newestFirst: ReadonlyArray<WorkloadIndexRow<T>>;
    groups: Iterable<WorkloadGroup<T>>;
  } {
    this.#applyChanges(now);
    if (now.getTime() >= this.#closes) {
      this.#closes = Infinity;
      for (const row of this.#newestFirst)
        if (now.getTime() >= row.closes) this.#assignGroup(row, now);
        else this.#closes = Math.min(this.#closes, row.closes);
    }
    return { newestFirst: this.#newestFirst, groups: this.#groups.values() };
  }

  #applyChanges(now: Date): void {
    const gone = new Set<WorkloadIndexRow<T>>();
    const came = new Array<WorkloadIndexRow<T>>();
    for (const [key, ref] of this.#changed) {
      const seen = this.#find(ref);
      const row = this.#known.get(key);
      if (row && seen?.uid === row.seen.uid) {
        row.seen = seen;
        this.#assignGroup(row, now);
        continue;
      }
      if (row) {
        gone.add(row);
        this.#removeFromGroup(row);
        this.#known.delete(key);
      }
      if (seen) {
        const alike = { key: '', rows: new Set<WorkloadIndexRow<T>>() };
        const id = `${key}/${seen.uid}`;
        const added = { key: seen.createdAt, id, seen, alike, closes: 0 };
        this.#assignGroup(added, now);
        this.#known.set(key, added);
        came.push(added);
      }
    }
    this.#changed.clear();
    this.#unread.clear();
    if (gone.size + came.length > 0)
      this.#newestFirst = came
        .concat(this.#newestFirst.filter(row => !gone.has(row)))
        .sort(newestFirst);
  }

  #assignGroup(row: WorkloadIndexRow<T>, now: Date): void {
    this.#removeFromGroup(row);
    const { key, closes } = computeGroupKey(row.seen, now);
    row.alike = this.#groups.get(key) ?? { key, rows: new Set() };
    row.alike.rows.add(row);
    this.#groups.set(key, row.alike);
    row.closes = closes;
    this.#closes = Math.min(this.#closes, closes);
  }

  #removeFromGroup(row: WorkloadIndexRow<T>): void {
    const { key, rows } = row.alike;
    rows.delete(row);
    if (rows.size === 0) this.#groups.delete(key);
  }

  #watchCluster({ name: cluster, workloads, workflows }: ClusterStore): void {
    const changed = (namespace = '', name = '') =>
      this.invalidate({ cluster, namespace, name });
    workloads.onChange(({ metadata }) =>
      changed(metadata.namespace, metadata.name),
    );
    workflows.onChange(({ metadata }) =>
      changed(metadata.namespace, metadata.labels?.[LABELS.workload]),
    );
    for (const { metadata } of workloads.list())
      changed(metadata.namespace, metadata.name);
  }
}

/** Everything on which the rights of people and the counts of lists depend. */
function computeGroupKey(
  { resource, uid, state, standing, openGates }: WorkloadSnapshot,
  now: Date,
): { key: string; closes: number } {
  const { cluster, namespace, owner, requester } = resource;
  const ends = openGates.map(({ gate, trusted = gate }) =>
    Number(getClosingTime(trusted) ?? Infinity),
  );
  const gates = openGates.map(
    ({ trusted }, at) =>
      trusted && [
        trusted.terms,
        trusted.state,
        trusted.resolution,
        trusted.escalation !== undefined,
        Number(ends[at]) <= now.getTime(),
        // Who has decided may not decide again.
        trusted.decisions?.length ? uid : '',
      ],
  );
  return {
    key: JSON.stringify([
      cluster,
      namespace,
      owner,
      requester,
      state,
      standing,
      gates,
    ]),
    closes: Math.min(...ends.filter(end => end > now.getTime())),
  };
}
