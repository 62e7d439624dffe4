import type { Client } from 'pg';
import type { Log } from '../Service';

const CATALOG = 'backstage_plugin_catalog';

async function hasRows(client: Client, table: string, condition: string) {
  const { rows } = await client.query('SELECT to_regclass($1) AS id', [table]);
  if (!rows[0].id) return false;
  const found = await client.query(`SELECT FROM ${table} WHERE ${condition}`);
  return found.rows.length > 0;
}

/**
 * Repairs the databases of a portal that was killed during its migrations. Call it right after PostgreSQL has started,
 * when no migration can be running.
 *
 * The catalog doesn't migrate in one transaction, and its early migrations fail if they run twice. So releasing the lock
 * isn't enough, and its database is emptied unless somebody has registered a location. The portal rebuilds the rest.
 */
export async function recoverMigrations(
  admin: Client,
  connect: (database: string) => Promise<Client>,
  log?: Log,
): Promise<void> {
  const { rows } = await admin.query<{ datname: string }>(
    "SELECT datname FROM pg_database WHERE starts_with(datname, 'backstage_plugin_')",
  );
  for (const { datname: name } of rows) {
    const client = await connect(name);
    try {
      if (!(await hasRows(client, 'knex_migrations_lock', 'is_locked = 1')))
        continue;
      // A migration adds the location `bootstrap`.
      const mayHaveData =
        name !== CATALOG ||
        (await hasRows(client, 'locations', "type <> 'bootstrap'"));
      await client.query(
        mayHaveData
          ? 'UPDATE knex_migrations_lock SET is_locked = 0'
          : 'DROP SCHEMA public CASCADE; CREATE SCHEMA public',
      );
      const action = mayHaveData ? 'Unlocked' : 'Emptied';
      log?.(`${action} ${name}, whose migration was interrupted`);
    } finally {
      await client.end();
    }
  }
}
