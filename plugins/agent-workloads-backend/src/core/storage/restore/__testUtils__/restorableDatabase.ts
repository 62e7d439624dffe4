import type { Knex } from 'knex';

const TABLES = [
  'attempts',
  'requests',
  'portal_gates',
  'portal_actions',
  'rule_passes',
  'rule_pipelines',
  'restore_markers',
  'usage_steps',
  'usage_days',
  'usage_losses',
  'budget_months',
];

/** Copies the database. Returns a function that puts the copy back. */
export async function backUp(db: Knex): Promise<() => Promise<void>> {
  const copy = await Promise.all(TABLES.map(table => db(table).select()));
  return async () => {
    await lose(db);
    for (const [index, table] of TABLES.entries())
      for (const row of copy[index] ?? []) await db(table).insert(row);
  };
}

/** Leaves empty tables, as the migrations make them in a new database. */
export async function lose(db: Knex): Promise<void> {
  for (const table of TABLES) await db(table).delete();
}
