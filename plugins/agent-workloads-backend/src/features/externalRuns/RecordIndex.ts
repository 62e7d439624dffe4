import {
  type AgentWorkload,
  isFinalPhase,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { TRIGGER_LABELS } from '../../core/domain/run/triggerLabels';
import { isExternalRun } from '../../core/domain/workload/externalRun';
import type { ObjectRef } from '../../core/kube/storedObjects';

type RecordRef = ObjectRef & { uid: string };

interface EndedRecord {
  ref: RecordRef;
  /** The name of its CronWorkflow. All other runs are one series. */
  series: string;
  isSuccess: boolean;
  /** Its end time, unless it was sent to the back. The lowest of a series leaves first. */
  rank: number;
}

const getEndTime = ({ status }: AgentWorkload): number =>
  Date.parse(status?.finishedAt ?? '') || 0;

/** Counts the records of a namespace's outside runs, and chooses the ended one that leaves next. */
export class RecordIndex {
  readonly #names = new Set<string>();
  readonly #ended = new Map<string, EndedRecord>();
  /** The UIDs of the workloads that were removed, and that the cache still has, by name. */
  readonly #removed = new Map<string, string>();

  constructor(workloads: readonly AgentWorkload[]) {
    for (const workload of workloads) this.onChange(workload, false);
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
    const phase = workload.status?.phase;
    const endedAt = getEndTime(workload);
    this.#names.add(name);
    if (!isFinalPhase(phase)) this.#ended.delete(name);
    else
      this.#ended.set(name, {
        ref: { namespace, name, uid },
        series: workload.metadata.labels?.[TRIGGER_LABELS.cronWorkflow] ?? '',
        isSuccess: phase === 'Completed',
        rank: Math.max(endedAt, this.#ended.get(name)?.rank ?? 0),
      });
  }

  /**
   * The ended record that should leave next. The longest series gives way, so that a job that runs every minute doesn't
   * push last night's failure out of the list. The record goes to the back, so one that has to stay doesn't block the others.
   */
  takeNext(): RecordRef | undefined {
    const series = this.#findLongestSeries();
    const isMostlySuccesses =
      series.filter(({ isSuccess }) => isSuccess).length * 2 > series.length;
    const [next] = series
      .filter(({ isSuccess }) => isSuccess || !isMostlySuccesses)
      .sort((a, b) => a.rank - b.rank);
    if (!next) return undefined;
    next.rank = series.reduce((last, { rank }) => Math.max(last, rank), 0) + 1;
    // Among series of equal length, the next call takes another.
    this.#ended.delete(next.ref.name);
    this.#ended.set(next.ref.name, next);
    return next.ref;
  }

  #findLongestSeries(): EndedRecord[] {
    const bySeries = new Map<string, EndedRecord[]>();
    let longest: EndedRecord[] = [];
    for (const record of this.#ended.values()) {
      const records = bySeries.get(record.series) ?? [];
      bySeries.set(record.series, records);
      records.push(record);
      if (records.length > longest.length) longest = records;
    }
    return longest;
  }

  /** Stops counting a record before the cache reports its deletion. */
  markRemoved({ name, uid }: RecordRef): void {
    if (this.#names.has(name)) this.#removed.set(name, uid);
    this.#delete(name);
  }

  #delete(name: string): void {
    this.#names.delete(name);
    this.#ended.delete(name);
  }
}
