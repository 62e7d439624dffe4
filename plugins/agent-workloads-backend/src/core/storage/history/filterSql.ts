import { toSearchText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Knex } from 'knex';
import { BEGAN } from './attemptRow';
import { whereHasReader } from './readersColumn';
import type { HistoryColumn, HistoryFilter, HistorySearch } from './records';
import { toLocalDay } from '../../domain/rules/days';
import { toExternalNamePattern } from '../../domain/workload/externalRun';
import { MIN_EPOCH_MINUTE } from '../../domain/workload/launch/scheduledNames';
import type { SearchTerm } from '../../domain/workload/parseSearch';
import { toSearchPair } from '../../domain/workload/toSearchValues';
import { isStorable } from './storable';

/** Database column for each column of a filter. */
const SQL_COLUMNS: Record<HistoryColumn, string> = {
  cluster: 'cluster',
  namespace: 'namespace',
  name: 'name',
  owner: 'owner',
  requester: 'requester',
  target: 'target',
  pipeline: 'pipeline',
  state: 'phase',
  shown: 'coalesce(standing, phase)',
};

const MAX_BINDINGS_PER_LIST = 10;

/** The column that dates the rows of a table, and how a time is written there. */
export interface RowTime {
  column: string;
  format(time: string): string;
}

/** For rows that stand for one run. */
export function byTime(column: string): RowTime {
  return { column, format: time => time };
}

/** For daily sums. */
export function byDay(timeZone: string): RowTime {
  return { column: 'day', format: time => toLocalDay(time, timeZone) };
}

/** Adds a filter to a query. Passes values only as bindings. */
export function applyFilter(
  query: Knex.QueryBuilder,
  filter: HistoryFilter,
  time: RowTime = byTime('created_at'),
): void {
  if ('allOf' in filter)
    query.andWhere(group => {
      // An empty `allOf` matches every row. An empty `anyOf` matches none.
      group.whereRaw('1 = 1');
      for (const part of filter.allOf)
        group.andWhere(inner => applyFilter(inner, part, time));
    });
  else if ('anyOf' in filter)
    query.andWhere(group => {
      group.whereRaw('1 = 0');
      for (const part of filter.anyOf)
        group.orWhere(inner => applyFilter(inner, part, time));
    });
  else if ('not' in filter)
    query.andWhere(group =>
      // A row without a value is in no list, so it matches every negated list.
      group
        .whereRaw('1 = 1')
        .whereNot(inner => applyFilter(inner, filter.not, time)),
    );
  else if ('readers' in filter) whereHasReader(query, filter.readers);
  else if ('privateKind' in filter)
    query.whereRaw("coalesce(private_kind, '') = ?", [filter.privateKind]);
  else if ('createdSince' in filter)
    query.where('created_at', '>=', filter.createdSince);
  else if ('ownedSince' in filter)
    query.where(time.column, '>=', time.format(filter.ownedSince));
  else if ('createdUntil' in filter)
    query.where('created_at', '<=', filter.createdUntil);
  else if ('beganSince' in filter)
    query.whereRaw(`${BEGAN} >= ?`, [filter.beganSince]);
  else if ('beganUntil' in filter)
    query.whereRaw(`${BEGAN} <= ?`, [filter.beganUntil]);
  else if ('finishedSince' in filter)
    query.where(row =>
      row
        .whereNotNull('finished_at')
        .where('finished_at', '>=', filter.finishedSince),
    );
  else if ('schedule' in filter && !isStorable(filter.schedule))
    whereFalse(query);
  else if ('schedule' in filter)
    // The condition of `isScheduledRunName`, in SQL that all databases support. The range is for the index.
    query
      .whereBetween('name', [
        `${filter.schedule}-${MIN_EPOCH_MINUTE}`,
        `${filter.schedule}-99999999`,
      ])
      .whereRaw(
        "rtrim(name, '0123456789') = ? and length(name) = ? and substr(name, ?) >= ?",
        [
          `${filter.schedule}-`,
          filter.schedule.length + 9,
          filter.schedule.length + 2,
          String(MIN_EPOCH_MINUTE),
        ],
      );
  else if ('text' in filter && !isStorable(filter.text)) whereFalse(query);
  else if ('text' in filter) whereContainsText(query, filter.text);
  else whereOneOf(query, filter.column, filter.values.filter(isStorable));
}

export function applySearch(
  query: Knex.QueryBuilder,
  { terms, withValues }: HistorySearch,
): void {
  for (const term of terms) whereMatchesTerm(query, term, withValues);
}

/** Derives the names of Workflows from columns that every version has written, so that it also finds old rows. */
function whereMatchesTerm(
  query: Knex.QueryBuilder,
  { text, pair, attempts, workflowNames }: SearchTerm,
  withValues: HistoryFilter,
): void {
  if (!isStorable(text)) {
    whereFalse(query);
    return;
  }
  const pattern = toPattern(toSearchText(text));
  query.andWhere(any => {
    whereContainsText(any, text);
    any.orWhereRaw("pipeline like ? escape '\\'", [pattern]);
    for (const { name, uidPrefix, attempt } of attempts)
      any.orWhereRaw('(name = ? and attempt >= ? and workload_uid like ?)', [
        name,
        attempt,
        `${uidPrefix}%`,
      ]);
    // The search text of a run that started elsewhere ends with its Workflow's name.
    for (const name of workflowNames)
      any.orWhereRaw('(name like ? and search like ?)', [
        toExternalNamePattern(name),
        `%${name}`,
      ]);
    any.orWhere(permitted => {
      permitted.where(values => {
        values
          .whereRaw("search_title like ? escape '\\'", [pattern])
          .orWhereRaw("search_values like ? escape '\\'", [pattern]);
        if (pair)
          values.orWhereRaw("search_pairs like ? escape '\\'", [
            toPattern(toSearchPair(pair)),
          ]);
      });
      applyFilter(permitted, withValues);
    });
  });
}

function toPattern(part: string): string {
  return `%${escapeLike(part)}%`;
}

function escapeLike(text: string): string {
  return text.replace(/[\\%_]/g, '\\$&');
}

function whereOneOf(
  query: Knex.QueryBuilder,
  column: HistoryColumn,
  values: readonly string[],
): void {
  const sql = SQL_COLUMNS[column];
  const [isOneOf, bindings] = toMembershipTest(query, values);
  if (values.length === 0) whereFalse(query);
  // No condition may be null, because it can be negated. The index of owners has this expression.
  else if (column === 'owner' || values.includes(''))
    query.whereRaw(`coalesce(${sql}, '') ${isOneOf}`, bindings);
  // Here, `coalesce` would hide the column's index and statistics.
  else query.whereRaw(`(${sql} is not null and ${sql} ${isOneOf})`, bindings);
}

/** Databases limit the bindings of a statement, and a pattern can connect thousands of namespaces. So a long list is one binding. */
function toMembershipTest(
  { client }: Knex.QueryBuilder,
  values: readonly string[],
): [sql: string, bindings: Knex.RawBinding[]] {
  if (values.length <= MAX_BINDINGS_PER_LIST)
    return [`in (${values.map(() => '?').join(', ')})`, [...values]];
  return client.dialect === 'postgresql'
    ? ['= any(?)', [[...values]]]
    : ['in (select value from json_each(?))', [JSON.stringify(values)]];
}

function whereContainsText(query: Knex.QueryBuilder, text: string): void {
  query.whereRaw("search like ? escape '\\'", [toPattern(toSearchText(text))]);
}

function whereFalse(query: Knex.QueryBuilder): void {
  query.whereRaw('1 = 0');
}
