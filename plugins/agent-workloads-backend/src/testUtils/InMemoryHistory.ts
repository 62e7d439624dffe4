import { toSearchText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isScheduledRunName } from '../core/domain/schedule/scheduledNames';
import { computeStanding } from '../core/domain/workload/standing';
import type {
  AttemptKey,
  AttemptRecord,
  History,
  HistoryColumn,
  HistoryFilter,
  HistoryPage,
  HistoryQuery,
  ArchivedRunScope,
  SortColumn,
} from '../core/storage/history/History';
import {
  decodeCursor,
  encodeCursor,
  parseSort,
} from '../core/storage/history/cursor';
import { isStorable } from '../core/storage/history/storable';

/** An archive in memory. It follows the rules of the database, but is lost when the process ends. */
export class InMemoryHistory implements History {
  readonly #rows = new Map<string, AttemptRecord>();

  async upsert(record: AttemptRecord): Promise<void> {
    const key = keyOf(record);
    if (this.#rows.get(key)?.ended && !record.ended) return;
    this.#rows.set(key, copyOf(record));
  }

  async get(key: AttemptKey): Promise<AttemptRecord | undefined> {
    const row = this.#rows.get(keyOf(key));
    return row && copyOf(row);
  }

  async listAttempts(
    workload: Pick<AttemptKey, 'clusterUid' | 'workloadUid'>,
  ): Promise<AttemptRecord[]> {
    return copyOf([...this.#rows.values()])
      .filter(
        row =>
          row.clusterUid === workload.clusterUid &&
          row.workloadUid === workload.workloadUid,
      )
      .sort((a, b) => b.attempt - a.attempt);
  }

  async findByName(workload: {
    cluster: string;
    namespace: string;
    name: string;
    uid?: string;
  }): Promise<AttemptRecord | undefined> {
    return this.#newest()
      .filter(
        row =>
          row.cluster === workload.cluster &&
          row.namespace === workload.namespace &&
          row.name === workload.name &&
          [undefined, row.workloadUid].includes(workload.uid),
      )
      .sort((a, b) => b.createdAt.localeCompare(a.createdAt))[0];
  }

  async list(query: HistoryQuery): Promise<HistoryPage> {
    const sort = parseSort(query.sort);
    const from = decodeCursor(query.cursor, sort);
    const sign = sort.descending ? -1 : 1;
    const rank = (row: AttemptRecord) => [
      valueOf(row, sort.column),
      keyOf(row),
    ];
    const compare = (a: string[], b: string[]) =>
      sign * compareText(a[0], b[0]) || sign * compareText(a[1], b[1]);
    const matches = this.#newest()
      .filter(row => !query.filter || matchesFilter(row, query.filter))
      .sort((a, b) => compare(rank(a), rank(b)));
    const rest = from
      ? matches.filter(row => compare(rank(row), [from.value, from.key]) > 0)
      : matches;
    const items = rest.slice(0, query.limit);
    const last = items.at(-1);
    return {
      items,
      total: matches.length,
      ...(last &&
        rest.length > items.length && {
          nextCursor: encodeCursor(sort, {
            value: valueOf(last, sort.column),
            key: keyOf(last),
          }),
        }),
    };
  }

  async listRunScopes({
    filter,
    limit,
  }: Pick<HistoryQuery, 'filter' | 'limit'>): Promise<ArchivedRunScope[]> {
    const places = this.#newest()
      .filter(row => !filter || matchesFilter(row, filter))
      .map(row => ({
        cluster: row.cluster,
        namespace: row.namespace,
        ...(row.owner && { owner: row.owner.toLowerCase() }),
        pipeline: row.pipeline.name,
      }));
    const different = new Map(places.map(each => [JSON.stringify(each), each]));
    return [...different.values()].slice(0, limit);
  }

  async listUnfinished(of: {
    cluster: string;
    workload: { namespace: string; name: string };
  }): Promise<AttemptRecord[]> {
    const { namespace, name } = of.workload;
    return copyOf([...this.#rows.values()])
      .filter(
        row =>
          !row.ended &&
          row.cluster === of.cluster &&
          row.namespace === namespace &&
          row.name === name,
      )
      .sort((a, b) => compareText(keyOf(a), keyOf(b)));
  }

  async listUnfinishedNames(cluster: string) {
    return [...this.#rows.values()]
      .filter(row => !row.ended && row.cluster === cluster)
      .map(({ namespace, name }) => ({ namespace, name }));
  }

  async prune(finishedBefore: Date): Promise<number> {
    const old = [...this.#rows].filter(
      ([, row]) =>
        row.ended &&
        row.finishedAt !== undefined &&
        Date.parse(row.finishedAt) < finishedBefore.getTime(),
    );
    old.forEach(([key]) => this.#rows.delete(key));
    return old.length;
  }

  #newest(): AttemptRecord[] {
    const newest = new Map<string, AttemptRecord>();
    for (const row of this.#rows.values()) {
      const key = `${row.clusterUid}/${row.workloadUid}`;
      const other = newest.get(key);
      if (!other || other.attempt < row.attempt) newest.set(key, row);
    }
    return copyOf([...newest.values()]);
  }
}

/** As the database returns it. This is several times faster than `structuredClone`. */
function copyOf<T>(records: T): T {
  return JSON.parse(JSON.stringify(records));
}

function keyOf({ clusterUid, workloadUid, attempt }: AttemptKey) {
  return `${clusterUid}/${workloadUid}/${attempt}`;
}

/** Compares code units, as the database does. */
function compareText(a = '', b = '') {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

function valueOf(row: AttemptRecord, column: SortColumn): string {
  // Ended runs have no waiting gates, so they have no deadline.
  return column === 'created' || column === 'deadline'
    ? row.createdAt
    : columnOf(row, column) ?? '';
}

function columnOf(
  row: AttemptRecord,
  column: HistoryColumn,
): string | undefined {
  if (column === 'pipeline') return row.pipeline.name;
  // Entity refs ignore case. Filters use lower case.
  if (column === 'owner' || column === 'requester')
    return row[column]?.toLowerCase();
  if (column === 'state' || column === 'shown') {
    const { state, standing } = computeStanding({
      ...row.status,
      phase: row.phase,
    });
    return column === 'shown' ? standing ?? state : state;
  }
  return row[column];
}

function matchesFilter(row: AttemptRecord, filter: HistoryFilter): boolean {
  if ('allOf' in filter) return filter.allOf.every(f => matchesFilter(row, f));
  if ('anyOf' in filter) return filter.anyOf.some(f => matchesFilter(row, f));
  if ('not' in filter) return !matchesFilter(row, filter.not);
  if ('createdSince' in filter) return row.createdAt >= filter.createdSince;
  if ('createdUntil' in filter) return row.createdAt <= filter.createdUntil;
  if ('finishedSince' in filter)
    return (row.finishedAt ?? '') >= filter.finishedSince;
  if ('schedule' in filter)
    return isScheduledRunName(filter.schedule, row.name);
  if ('text' in filter) {
    const text = toSearchText(filter.text);
    if (!isStorable(text)) return false;
    return [row.name, row.spec.objective].some(value =>
      toSearchText(value).includes(text),
    );
  }
  const value = columnOf(row, filter.column);
  return value !== undefined && filter.values.includes(value);
}
