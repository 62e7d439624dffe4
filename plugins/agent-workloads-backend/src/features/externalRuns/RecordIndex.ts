import {
  type AgentWorkload,
  isFinalPhase,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isExternalRun, type ObjectRef } from '../../core';

type RecordRef = ObjectRef & { uid: string };

const getEndTime = ({ status }: AgentWorkload): number =>
  Date.parse(status?.finishedAt ?? '') || 0;

/** Counts the records of a namespace's outside runs, and keeps the ended ones in the order in which they may leave. */
export class RecordIndex {
  readonly #names = new Set<string>();
  readonly #ended = new Map<string, RecordRef>();
  readonly #successes = new Map<string, RecordRef>();
  /** The UIDs of the workloads that were removed, and that the cache still has, by name. */
  readonly #removed = new Map<string, string>();

  constructor(workloads: readonly AgentWorkload[]) {
    const sorted = [...workloads].sort((a, b) => getEndTime(a) - getEndTime(b));
    for (const workload of sorted) this.onChange(workload, false);
  }

  get size(): number {
    return this.#names.size;
  }

  get endedCount(): number {
    return this.#ended.size;
  }

  onChange(workload: AgentWorkload, isDeleted: boolean): void {
    const { namespace, name, uid } = workload.metadata;
    if (!isDeleted && this.#removed.get(name) === uid) return;
    this.#removed.delete(name);
    if (isDeleted || !isExternalRun(workload)) {
      this.#delete(name);
      return;
    }
    const ref = { namespace, name, uid };
    const phase = workload.status?.phase;
    this.#names.add(name);
    if (isFinalPhase(phase)) this.#ended.set(name, ref);
    else this.#ended.delete(name);
    if (phase === 'Completed') this.#successes.set(name, ref);
    else this.#successes.delete(name);
  }

  /** The ended record that should leave next. It goes to the back, so one that has to stay doesn't block the others. */
  takeNext(): RecordRef | undefined {
    // A job that runs every minute must not push last night's failure out of the list.
    const queue =
      this.#successes.size * 2 > this.#ended.size
        ? this.#successes
        : this.#ended;
    const [next] = queue.values();
    if (next && queue.delete(next.name)) queue.set(next.name, next);
    return next;
  }

  /** Stops counting a record before the cache reports its deletion. */
  markRemoved({ name, uid }: RecordRef): void {
    if (this.#names.has(name)) this.#removed.set(name, uid);
    this.#delete(name);
  }

  #delete(name: string): void {
    this.#names.delete(name);
    this.#ended.delete(name);
    this.#successes.delete(name);
  }
}
