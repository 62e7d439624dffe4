import type { Knex } from 'knex';

/**
 * Returns each row's values in the order of the query's columns. `pg` gives every row object its own shape in V8, which
 * makes hundreds of them several times slower to read than arrays. SQLite ignores the option.
 */
export async function selectTuples<Row extends unknown[]>(
  query: Knex.QueryBuilder,
): Promise<Row[]> {
  const rows: object[] = await query.options({ rowMode: 'array' });
  return rows.map(row => Object.values(row) as Row);
}
