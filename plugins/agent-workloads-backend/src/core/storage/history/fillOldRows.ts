import type { Knex } from 'knex';
import {
  type AttemptRow,
  parseAttemptRow,
  TABLE,
  toListColumns,
} from './attemptRow';

const BATCH_SIZE = 100;

/**
 * Rebuilds the list columns of one batch of the rows that 0.7.0 or an earlier release wrote. Returns true if there may
 * be more. It is no migration, because it needs the secrets in the config, and a large archive would delay the start.
 */
export async function fillOldRows(
  db: Knex,
  secrets: readonly string[],
  scope: { workload_uid?: string } = {},
): Promise<boolean> {
  const selectOld = () => db<AttemptRow>(TABLE).whereNull('search_pairs');
  const rows = await selectOld()
    .where(scope)
    .select('cluster_uid', 'workload_uid', 'attempt', 'record')
    .limit(BATCH_SIZE);
  // Without a transaction, which could deadlock with a reconcile. A row that one has written since is no longer old.
  for (const { record, ...key } of rows)
    await selectOld().where(key).update(readColumns(record, secrets));
  return rows.length === BATCH_SIZE;
}

function readColumns(
  record: string,
  secrets: readonly string[],
): Partial<AttemptRow> {
  try {
    return toListColumns(parseAttemptRow({ record }), secrets);
  } catch {
    // A damaged record keeps its columns, so that it can't block every search.
    return { search_pairs: '' };
  }
}
