import DataLoader from 'dataloader';
import type { Knex } from 'knex';

export type BatchedSelect<Row> = (select: Knex.QueryBuilder) => Promise<Row[]>;

/** A page of the inbox. */
const MAX_SELECTS = 25;

/** Sends concurrent selects of the same columns as one statement. Each gets its own rows, in no particular order. */
export function batchSelects<Row extends object>(db: Knex): BatchedSelect<Row> {
  const loader = new DataLoader(
    async (selects: readonly Knex.QueryBuilder[]) => {
      const rows: Array<Row & { select_index: number }> = await db.unionAll(
        selects.map((select, index) =>
          select.select(db.raw(`${index} as select_index`)),
        ),
      );
      const byIndex = Map.groupBy(rows, row => row.select_index);
      return selects.map((_, index) => byIndex.get(index) ?? []);
    },
    { cache: false, maxBatchSize: MAX_SELECTS, batchScheduleFn: setImmediate },
  );
  return select => loader.load(select);
}
