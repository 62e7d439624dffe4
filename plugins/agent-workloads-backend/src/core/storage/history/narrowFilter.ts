import type { PrivateKind } from '../../domain/workload/runReaders';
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
 * attempt in it, whatever its other columns are. The rows count as runs of `kind`, or else as those of their namespace.
 */
export function narrowFilter(
  filter: HistoryFilter,
  columns: readonly string[],
  kind?: PrivateKind,
): HistoryFilter {
  const narrow = (part: HistoryFilter, isNegated: boolean): HistoryFilter => {
    if ('allOf' in part)
      return { allOf: part.allOf.map(each => narrow(each, isNegated)) };
    if ('anyOf' in part)
      return { anyOf: part.anyOf.map(each => narrow(each, isNegated)) };
    if ('not' in part) return { not: narrow(part.not, !isNegated) };
    if ('column' in part && columns.includes(part.column)) return part;
    if ('readers' in part && columns.includes('readers')) return part;
    if ('ownedSince' in part) return part;
    const matchesAll =
      'privateKind' in part ? part.privateKind === kind : isNegated;
    return matchesAll ? { allOf: [] } : { anyOf: [] };
  };
  return narrow(filter, false);
}
