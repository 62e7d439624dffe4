import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startPostgres } from '@agent-workloads/dev-cluster/src/services/postgres/startPostgres';
import { Client, type ClientConfig } from 'pg';

/** Has paths of this checkout. The portal fills it again from files. */
const CATALOG = 'backstage_plugin_catalog';
const CHECKOUT = join(__dirname, '../..');

/** A task has the path of its template, and a failed one has a stack trace. */
async function tidyTasks(connection: ClientConfig): Promise<void> {
  const client = new Client({
    ...connection,
    database: 'backstage_plugin_scaffolder',
  });
  await client.connect();
  try {
    for (const [table, column] of [
      ['tasks', 'spec'],
      ['task_events', 'body'],
    ])
      await client.query(
        `UPDATE ${table} SET ${column} = replace(${column}, $1, '/checkout')`,
        [CHECKOUT],
      );
    // The statistics and the old rows still have the paths.
    await client.query('ANALYZE tasks, task_events');
    await client.query('VACUUM FULL tasks, task_events, pg_statistic');
  } finally {
    await client.end();
  }
}

/** Makes the database of a stopped product small and free of local paths. */
export async function tidyDatabase(
  dataDir: string,
  port: number,
): Promise<void> {
  const secrets = readFileSync(join(dataDir, 'secrets/credentials.json'));
  const password: string = JSON.parse(String(secrets)).postgresPassword;
  const folder = join(dataDir, 'postgres');
  const options = { dataDir: folder, port, password, databases: [] };
  const server = await startPostgres(options);
  const connection = { host: '127.0.0.1', port, user: 'postgres', password };
  const client = new Client({ ...connection, database: 'postgres' });
  try {
    await tidyTasks(connection);
    await client.connect();
    await client.query(`DROP DATABASE "${CATALOG}"`);
    // Used files of the write-ahead log are large. New ones are empty.
    await client.query('ALTER SYSTEM SET wal_recycle = off');
    await client.query('SELECT pg_reload_conf()');
    const { rowCount } = await client.query('SELECT pg_ls_waldir()');
    for (let i = 0; i < Number(rowCount); i++) {
      await client.query('SELECT pg_switch_wal()');
      await client.query('CHECKPOINT');
    }
    await client.query('ALTER SYSTEM RESET wal_recycle');
    await client.end();
  } finally {
    await server.stop();
  }
}
