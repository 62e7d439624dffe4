import type { ShownState } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Knex } from 'knex';
import { type AttemptRow, BEGAN, parseAttemptRow, TABLE } from './attemptRow';
import {
  decodeCursor,
  encodeCursor,
  parseSort,
  type SortOrder,
} from './cursor';
import { applyFilter } from './filterSql';
import { whereAnyAttemptMatches } from './matchAttempts';
import type { HistoryPage, HistoryQuery } from './records';
import { toStorable } from './storable';

export type HistoryCount = Pick<HistoryPage, 'total' | 'totalCapped'>;

/** SQL expressions to sort by, as the indexes have them. */
export const SORT_KEYS: Record<SortOrder['column'], string> = {
  created: 'created_at',
  began: BEGAN,
  name: 'name',
  owner: "coalesce(owner, '')",
  pipeline: 'pipeline',
  state: 'phase',
  // Ended runs have no waiting gates.
  deadline: 'created_at',
};

export async function listPage(
  db: Knex,
  query: HistoryQuery,
): Promise<HistoryPage> {
  const sort = parseSort(query.sort);
  const matches = selectMatches(db, query);
  const from = decodeCursor(query.cursor, sort);
  const page = matches.clone();
  if (query.groupBatches) {
    // Asked for each row, so that only the page's batches are read.
    const rowOfBatch = selectMatches(db, query, 'other')
      .whereRaw('other.batch = ??', [`${TABLE}.batch`])
      .select('workload_uid')
      .orderByRaw(
        sort.column === 'began'
          ? `${BEGAN} desc, workload_uid desc`
          : 'workload_uid',
      )
      .limit(1);
    page.where(row =>
      row.whereNull('batch').orWhere('workload_uid', '=', rowOfBatch),
    );
  }
  if (from) page.whereRaw(...buildCursorCondition(sort, from));
  const direction = sort.descending ? 'desc' : 'asc';
  const rows: Array<AttemptRow & { sort_key: string }> = await page
    .select('*', db.raw(`${SORT_KEYS[sort.column]} as sort_key`))
    .orderByRaw(`${SORT_KEYS[sort.column]} ${direction}`)
    .orderBy('workload_uid', direction)
    .limit(query.limit + 1);
  const items = rows.slice(0, query.limit);
  const last = items.at(-1);
  return {
    items: items.map(parseAttemptRow),
    ...(query.maxTotal === 0
      ? { total: 0, ...(last && { totalCapped: true }) }
      : await countMatches(db, query)),
    ...(query.groupBatches && {
      batches: await countBatches(matches, items),
    }),
    ...(last &&
      rows.length > items.length && {
        nextCursor: encodeCursor(sort, {
          value: last.sort_key,
          key: last.workload_uid,
        }),
      }),
  };
}

/** The number of workloads that `listPage` finds on all pages. */
export async function countMatches(
  db: Knex,
  query: Omit<HistoryQuery, 'limit'>,
): Promise<HistoryCount> {
  const { maxTotal } = query;
  const matches = selectMatches(db, query).select('newest');
  if (maxTotal !== undefined) matches.limit(maxTotal + 1);
  const row = await db
    .from(matches.as('matches'))
    .count({ total: '*' })
    .first();
  const total = Number(row?.total ?? 0);
  return maxTotal !== undefined && total > maxTotal
    ? { total: maxTotal, totalCapped: true }
    : { total };
}

function selectMatches(
  db: Knex,
  query: Omit<HistoryQuery, 'limit'>,
  alias = TABLE,
): Knex.QueryBuilder {
  const matches = db<AttemptRow>({ [alias]: TABLE }).where({ newest: true });
  if (query.filter) applyFilter(matches, query.filter);
  if (query.search) whereAnyAttemptMatches(db, matches, query.search, alias);
  if (query.kubernetesId)
    matches.where({ kubernetes_id: toStorable(query.kubernetesId) });
  const { cronWorkflow, startedBy, isGateless } = query;
  if (cronWorkflow) matches.where({ cron_workflow: toStorable(cronWorkflow) });
  if (startedBy)
    matches.where(row =>
      row.where({ requester: startedBy }).orWhere({ submitter: startedBy }),
    );
  if (isGateless === true) matches.whereNotNull('gateless_finished_at');
  if (isGateless === false) matches.whereNull('gateless_finished_at');
  return matches;
}

async function countBatches(
  matches: Knex.QueryBuilder,
  page: readonly AttemptRow[],
): Promise<HistoryPage['batches']> {
  const columns = ['batch', 'phase', 'standing'];
  const rows: Array<{
    batch: string;
    phase: ShownState;
    standing: ShownState | null;
    count: number;
  }> = await matches
    .whereIn(
      'batch',
      page.flatMap(({ batch }) => batch ?? []),
    )
    .groupBy(columns)
    .select(columns)
    .count({ count: '*' });
  return rows.map(({ batch, phase, standing, count }) => ({
    id: batch,
    state: standing ?? phase,
    count: Number(count),
  }));
}

/** SQL condition for all rows after the last row of the previous page. */
function buildCursorCondition(
  { column, descending }: SortOrder,
  from: { value: string; key: string },
): [string, string[]] {
  const operator = descending ? '<' : '>';
  return [
    `(${SORT_KEYS[column]}, workload_uid) ${operator} (?, ?)`,
    [from.value, from.key],
  ];
}
