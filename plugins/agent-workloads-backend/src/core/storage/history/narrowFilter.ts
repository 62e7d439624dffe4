import type { HistoryFilter } from './records';

/** Everything that the shipped permission rules can check. */
export const SCOPE_COLUMNS = [
  'cluster',
  'namespace',
  'pipeline',
  'owner',
  'requester',
] as const;

/**
 * Rewrites a filter for rows that have only these columns. The result matches a row only if the original matches every
 * attempt in it, whatever its other columns are.
 */
export function narrowFilter(
  filter: HistoryFilter,
  columns: readonly string[],
  isNegated: boolean = false,
): HistoryFilter {
  const narrow = (part: HistoryFilter) =>
    narrowFilter(part, columns, isNegated);
  if ('allOf' in filter) return { allOf: filter.allOf.map(narrow) };
  if ('anyOf' in filter) return { anyOf: filter.anyOf.map(narrow) };
  if ('not' in filter)
    return { not: narrowFilter(filter.not, columns, !isNegated) };
  if ('column' in filter && columns.includes(filter.column)) return filter;
  return isNegated ? { allOf: [] } : { anyOf: [] };
}
