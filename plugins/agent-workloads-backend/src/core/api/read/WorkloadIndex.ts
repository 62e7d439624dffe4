import { setImmediate as immediately } from 'node:timers/promises';
import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getClosingTime } from '../../domain/gate/deadlines';
import type { Clusters } from '../../kube/Clusters';
import type { ClusterStore } from '../../kube/ClusterStore';
import { toResourceRef, type WorkloadRef } from '../permissions/resource';
import { createRowComparator, type SortedRow } from './paginateRows';
import { summarizeRunWait } from './showRunWait';
import type { WorkloadSnapshot } from './WorkloadSnapshot';
import { onExternalRunChange } from '../../kube/onExternalRunChange';

/** Below this many changes, the delay in a list request is not noticeable. */
const PREFETCH_THRESHOLD = 100;

const descending = createRowComparator('-began');

/** Workloads in the same state, for which any given user has the same permissions. */
export interface WorkloadGroup<T> {
  key: string;
  rows: Set<WorkloadIndexRow<T>>;
}

/** Its key is when the workload's current attempt began. */
export interface WorkloadIndexRow<T> extends SortedRow {
  source: T;
  group: WorkloadGroup<T>;
  /** When its next gate closes, in milliseconds. */
  closesAtMs: number;
  /** The same for the runs of one CronWorkflow that a list may fold into one row. */
  cronKey?: string;
}

/**
 * The workloads of all clusters, sorted and grouped, so that a list checks permissions once per
 * group. Reprocesses only the workloads that changed since the last list.
 */
export class WorkloadIndex<T extends WorkloadSnapshot> {
  readonly #find: (ref: WorkloadRef) => T | undefined;
  readonly #changed = new Map<string, WorkloadRef>();
  /** The changed workloads that have not been prefetched yet. */
  readonly #unread = new Map<string, WorkloadRef>();
  readonly #rows = new Map<string, WorkloadIndexRow<T>>();
  readonly #groups = new Map<string, WorkloadGroup<T>>();
  #newestFirst: ReadonlyArray<WorkloadIndexRow<T>> = [];
  #lastCreatedFirst: ReadonlyArray<WorkloadIndexRow<T>> = [];
  #nextClosingTime = Infinity;
  #prefetching: Promise<void> | undefined;

  constructor(clusters: Clusters, find: (ref: WorkloadRef) => T | undefined) {
    this.#find = find;
    clusters.forEach(store => this.#watchCluster(store));
  }

  /** Marks the workload to be re-read by the next list. */
  invalidate(ref: WorkloadRef): void {
    const key = toResourceRef(ref);
    this.#changed.set(key, ref);
    this.#unread.set(key, ref);
    if (this.#unread.size < PREFETCH_THRESHOLD) return;
    this.#prefetching ??= this.#prefetch()
      // The next list request reports the error.
      .catch(() => {})
      .finally(() => {
        this.#prefetching = undefined;
      });
  }

  /**
   * Verifies seals one workload at a time. Otherwise the first list after startup would verify
   * thousands and block the event loop.
   */
  async #prefetch(): Promise<void> {
    await immediately();
    for (const [key, ref] of this.#unread) {
      this.#unread.delete(key);
      // Deleted before it was ever listed.
      if (!this.#find(ref) && !this.#rows.has(key)) this.#changed.delete(key);
      await immediately();
    }
  }

  read(now: Date): {
    /** By their current attempts. */
    newestFirst: ReadonlyArray<WorkloadIndexRow<T>>;
    /** The API's default order. */
    lastCreatedFirst: ReadonlyArray<WorkloadIndexRow<T>>;
    groups: Iterable<WorkloadGroup<T>>;
  } {
    this.#applyChanges(now);
    if (now.getTime() >= this.#nextClosingTime) {
      this.#nextClosingTime = Infinity;
      for (const row of this.#newestFirst)
        if (now.getTime() >= row.closesAtMs) this.#assignGroup(row, now);
        else
          this.#nextClosingTime = Math.min(
            this.#nextClosingTime,
            row.closesAtMs,
          );
    }
    return {
      newestFirst: this.#newestFirst,
      lastCreatedFirst: this.#lastCreatedFirst,
      groups: this.#groups.values(),
    };
  }

  #applyChanges(now: Date): void {
    const removedRows = new Set<WorkloadIndexRow<T>>();
    const addedRows = new Array<WorkloadIndexRow<T>>();
    for (const [key, ref] of this.#changed) {
      const snapshot = this.#find(ref);
      const row = this.#rows.get(key);
      // A row moves with each attempt, and when the status of an outside run that was recorded after its end arrives.
      if (
        row &&
        snapshot?.uid === row.source.uid &&
        snapshot.createdAt === row.source.createdAt &&
        snapshot.beganAt === row.key
      ) {
        row.source = snapshot;
        this.#assignGroup(row, now);
        continue;
      }
      if (row) {
        removedRows.add(row);
        this.#removeFromGroup(row);
        this.#rows.delete(key);
      }
      if (snapshot) {
        const group = { key: '', rows: new Set<WorkloadIndexRow<T>>() };
        const id = `${key}/${snapshot.uid}`;
        const added = {
          key: snapshot.beganAt,
          id,
          source: snapshot,
          group,
          closesAtMs: 0,
        };
        this.#assignGroup(added, now);
        this.#rows.set(key, added);
        addedRows.push(added);
      }
    }
    this.#changed.clear();
    this.#unread.clear();
    if (removedRows.size + addedRows.length === 0) return;
    const update = (rows: ReadonlyArray<WorkloadIndexRow<T>>) =>
      addedRows.concat(rows.filter(row => !removedRows.has(row)));
    this.#newestFirst = update(this.#newestFirst).sort(descending);
    this.#lastCreatedFirst = update(this.#lastCreatedFirst).sort((a, b) =>
      descending(
        { key: a.source.createdAt, id: a.id },
        { key: b.source.createdAt, id: b.id },
      ),
    );
  }

  #assignGroup(row: WorkloadIndexRow<T>, now: Date): void {
    this.#removeFromGroup(row);
    const { key, closesAtMs } = computeGroupKey(row.source, now);
    row.group = this.#groups.get(key) ?? { key, rows: new Set() };
    row.group.rows.add(row);
    this.#groups.set(key, row.group);
    row.closesAtMs = closesAtMs;
    row.cronKey = getCronKey(row.source);
    this.#nextClosingTime = Math.min(this.#nextClosingTime, closesAtMs);
  }

  #removeFromGroup(row: WorkloadIndexRow<T>): void {
    const { key, rows } = row.group;
    rows.delete(row);
    if (rows.size === 0) this.#groups.delete(key);
  }

  #watchCluster(store: ClusterStore): void {
    const { name: cluster, workloads, workflows } = store;
    const changed = (namespace = '', name = '') =>
      this.invalidate({ cluster, namespace, name });
    workloads.onChange(({ metadata }) =>
      changed(metadata.namespace, metadata.name),
    );
    onExternalRunChange(store, ({ metadata }) =>
      changed(metadata.namespace, metadata.name),
    );
    workflows.onChange(({ metadata }) =>
      changed(metadata.namespace, metadata.labels?.[LABELS.workload]),
    );
    for (const { metadata } of workloads.list())
      changed(metadata.namespace, metadata.name);
  }
}

/** A run that waits at a gate needs a person, so it keeps its own row. */
function getCronKey({
  resource,
  trigger,
  state,
  openGates,
}: WorkloadSnapshot): string | undefined {
  return trigger?.cronWorkflow &&
    state !== 'Suspended' &&
    openGates.length === 0
    ? `${resource.cluster}/${resource.namespace}/${trigger.cronWorkflow}`
    : undefined;
}

/** Everything that permissions and list counts depend on. */
function computeGroupKey(
  snapshot: WorkloadSnapshot,
  now: Date,
): { key: string; closesAtMs: number } {
  const { resource, uid, state, standing, openGates, batch, authors } =
    snapshot;
  const { cluster, namespace, owner, requester, privateKind, readers } =
    resource;
  const closingTimes = openGates.map(({ gate, trusted = gate }) =>
    Number(getClosingTime(trusted) ?? Infinity),
  );
  const gates = openGates.map(
    ({ trusted }, index) =>
      trusted && [
        trusted.terms,
        trusted.state,
        trusted.resolution,
        trusted.escalation !== undefined,
        Number(closingTimes[index]) <= now.getTime(),
        // A user who has decided may not decide again.
        trusted.decisions?.length ? uid : '',
      ],
  );
  return {
    key: JSON.stringify([
      cluster,
      namespace,
      owner,
      requester,
      // Only in an environment can a pipeline have an owner of its own.
      snapshot.connection ? '' : resource.pipeline,
      privateKind,
      readers,
      state,
      standing,
      summarizeRunWait(snapshot)?.state,
      gates,
      batch,
      authors,
    ]),
    closesAtMs: Math.min(...closingTimes.filter(end => end > now.getTime())),
  };
}
