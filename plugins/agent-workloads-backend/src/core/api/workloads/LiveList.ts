import { setImmediate as immediately } from 'node:timers/promises';
import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { closesAt } from '../../domain/gate/deadlines';
import type { Clusters } from '../../kube/Clusters';
import type { ClusterStore } from '../../kube/ClusterStore';
import { toResourceRef, type WorkloadRef } from '../permissions/resource';
import { rowOrder, type SortedRow } from './pageOf';
import type { SeenWorkload } from './SeenWorkload';

/** Nobody notices how long fewer changes take. */
const MANY = 100;

const newestFirst = rowOrder('-created');

/** Workloads in the same state, for which each person has the same rights. */
export interface Alike<T> {
  key: string;
  rows: Set<Row<T>>;
}

export interface Row<T> extends SortedRow {
  seen: T;
  alike: Alike<T>;
  /** When its next gate closes, in milliseconds. */
  closes: number;
}

/**
 * The workloads of all clusters, ready for lists: sorted, and in groups, so that a list asks once for all that are alike.
 * Works only for workloads that changed since the last list.
 */
export class LiveList<T extends SeenWorkload> {
  readonly #find: (ref: WorkloadRef) => T | undefined;
  readonly #changed = new Map<string, WorkloadRef>();
  /** Those of them that nobody has read since. */
  readonly #unread = new Map<string, WorkloadRef>();
  readonly #known = new Map<string, Row<T>>();
  readonly #groups = new Map<string, Alike<T>>();
  #newestFirst: ReadonlyArray<Row<T>> = [];
  #closes = Infinity;
  #preparing: Promise<void> | undefined;

  constructor(clusters: Clusters, find: (ref: WorkloadRef) => T | undefined) {
    this.#find = find;
    clusters.forEach(store => this.#follow(store));
  }

  /** The next list looks at this workload again. */
  changed(ref: WorkloadRef): void {
    const key = toResourceRef(ref);
    this.#changed.set(key, ref);
    this.#unread.set(key, ref);
    if (this.#unread.size < MANY) return;
    this.#preparing ??= this.#prepare()
      // Lists report it.
      .catch(() => {})
      .finally(() => {
        this.#preparing = undefined;
      });
  }

  /** Checks seals one by one. Otherwise the first list after a start would do it for thousands, and block Backstage. */
  async #prepare(): Promise<void> {
    await immediately();
    for (const [key, ref] of this.#unread) {
      this.#unread.delete(key);
      // Nobody saw it in a list, and it is gone.
      if (!this.#find(ref) && !this.#known.has(key)) this.#changed.delete(key);
      await immediately();
    }
  }

  read(now: Date): {
    newestFirst: ReadonlyArray<Row<T>>;
    groups: Iterable<Alike<T>>;
  } {
    this.#catchUp(now);
    if (now.getTime() >= this.#closes) {
      this.#closes = Infinity;
      for (const row of this.#newestFirst)
        if (now.getTime() >= row.closes) this.#group(row, now);
        else this.#closes = Math.min(this.#closes, row.closes);
    }
    return { newestFirst: this.#newestFirst, groups: this.#groups.values() };
  }

  #catchUp(now: Date): void {
    const gone = new Set<Row<T>>();
    const came = new Array<Row<T>>();
    for (const [key, ref] of this.#changed) {
      const seen = this.#find(ref);
      const row = this.#known.get(key);
      if (row && seen?.uid === row.seen.uid) {
        row.seen = seen;
        this.#group(row, now);
        continue;
      }
      if (row) {
        gone.add(row);
        this.#leave(row);
        this.#known.delete(key);
      }
      if (seen) {
        const alike = { key: '', rows: new Set<Row<T>>() };
        const id = `${key}/${seen.uid}`;
        const added = { key: seen.createdAt, id, seen, alike, closes: 0 };
        this.#group(added, now);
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

  #group(row: Row<T>, now: Date): void {
    this.#leave(row);
    const { key, closes } = likenessOf(row.seen, now);
    row.alike = this.#groups.get(key) ?? { key, rows: new Set() };
    row.alike.rows.add(row);
    this.#groups.set(key, row.alike);
    row.closes = closes;
    this.#closes = Math.min(this.#closes, closes);
  }

  #leave(row: Row<T>): void {
    const { key, rows } = row.alike;
    rows.delete(row);
    if (rows.size === 0) this.#groups.delete(key);
  }

  #follow({ name: cluster, workloads, workflows }: ClusterStore): void {
    const changed = (namespace = '', name = '') =>
      this.changed({ cluster, namespace, name });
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
function likenessOf(
  { resource, uid, state, standing, openGates }: SeenWorkload,
  now: Date,
): { key: string; closes: number } {
  const { cluster, namespace, owner, requester } = resource;
  const ends = openGates.map(({ gate, trusted = gate }) =>
    Number(closesAt(trusted) ?? Infinity),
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
