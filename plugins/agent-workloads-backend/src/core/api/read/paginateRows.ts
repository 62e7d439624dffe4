import type { HistorySort } from '../../storage/history/History';
import {
  decodeCursor,
  encodeCursor,
  parseSort,
} from '../../storage/history/cursor';

export const DEFAULT_LIMIT = 25;

/** A row of a list, with its sort key. The id orders rows with equal keys. */
export interface SortedRow {
  readonly key: string;
  readonly id: string;
}

/**
 * One page of the rows, in a stable order. With `total`, the rows are sorted and counted already, and only those of the
 * page are read.
 */
export function paginateRows<R extends SortedRow>(
  all: Iterable<R>,
  {
    sort,
    cursor,
    limit = DEFAULT_LIMIT,
    total,
  }: { sort: HistorySort; cursor?: string; limit?: number; total?: number },
): { items: R[]; nextCursor?: string; total: number } {
  const order = createRowComparator(sort);
  const from = decodeCursor(cursor, parseSort(sort));
  const start = from && { key: from.value, id: from.key };
  const sorted = total === undefined ? [...all].sort(order) : undefined;
  const items: R[] = [];
  let hasMore = false;
  for (const row of sorted ?? all) {
    if (start && order(row, start) <= 0) continue;
    hasMore = items.length === limit;
    if (hasMore) break;
    items.push(row);
  }
  const last = items.at(-1);
  return {
    items,
    total: total ?? sorted?.length ?? 0,
    ...(last &&
      hasMore && {
        nextCursor: encodeCursor(parseSort(sort), {
          value: last.key,
          key: last.id,
        }),
      }),
  };
}

export function createRowComparator(sort: string) {
  const direction = sort.startsWith('-') ? -1 : 1;
  return (left: SortedRow, right: SortedRow): number =>
    direction * compare(left.key, right.key) || compare(left.id, right.id);
}

/** Compares code units: the result does not depend on the machine's locale. */
function compare(left: string, right: string): number {
  if (left === right) {
    return 0;
  }
  return left < right ? -1 : 1;
}
