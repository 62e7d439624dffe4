import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startPostgres } from '@agent-workloads/dev-cluster/src/services/postgres/startPostgres';
import { freePort } from '@agent-workloads/dev-cluster/test/ports';
import knex, { type Knex } from 'knex';

/** Runs `work` with empty databases on a temporary PostgreSQL server. */
export async function withDatabases(
  count: number,
  work: (databases: Knex[]) => Promise<void>,
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'agent-workloads-bench-'));
  const server = {
    host: '127.0.0.1',
    port: await freePort(),
    user: 'postgres',
    password: 'bench',
  };
  const names = Array.from({ length: count }, (_, index) => `bench_${index}`);
  const postgres = await startPostgres({
    ...server,
    dataDir: join(folder, 'postgres'),
    databases: names,
  });
  const databases = names.map(database =>
    knex({ client: 'pg', connection: { ...server, database } }),
  );
  try {
    await work(databases);
  } finally {
    await Promise.all(databases.map(db => db.destroy()));
    await postgres.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}
