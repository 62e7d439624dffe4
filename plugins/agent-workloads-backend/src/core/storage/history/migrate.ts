import { readdir } from 'node:fs/promises';
import { setTimeout as wait } from 'node:timers/promises';
import { resolvePackagePath } from '@backstage/backend-plugin-api';
import type { Knex } from 'knex';

/** Longer than a migration takes. A replica that crashes during one leaves the lock behind. */
const LOCK_TIMEOUT_MS = 60_000;

/** Runs pending migrations. Waits if another replica is running them. */
export async function migrate(
  db: Knex,
  {
    lockTimeoutMs = LOCK_TIMEOUT_MS,
    pause = () => wait(500),
  }: { lockTimeoutMs?: number; pause?: () => Promise<unknown> } = {},
): Promise<void> {
  const directory = resolvePackagePath(
    '@agent-workloads/backstage-plugin-agent-workloads-backend',
    'migrations',
  );
  await assertNotNewer(db, directory);
  const deadline = Date.now() + lockTimeoutMs;
  for (;;) {
    try {
      await migrateAlone(db, directory);
      return;
    } catch (error) {
      const isLocked =
        error instanceof Error && error.name === 'MigrationLocked';
      if (!isLocked || Date.now() > deadline) throw error;
      await pause();
    }
  }
}

/** Knex's own lock is a table, so on an empty database two replicas would both create it. */
async function migrateAlone(db: Knex, directory: string): Promise<unknown> {
  if (db.client.dialect !== 'postgresql')
    return db.migrate.latest({ directory });
  return db.transaction(async tx => {
    await tx.raw("select pg_advisory_xact_lock(hashtext('agent-workloads'))");
    await tx.migrate.latest({ directory });
  });
}

/**
 * Knex would report a corrupt migration directory, which tempts people to copy the missing files. This version would
 * then misread newer records.
 */
async function assertNotNewer(db: Knex, directory: string): Promise<void> {
  if (!(await db.schema.hasTable('knex_migrations'))) return;
  const available = await readdir(directory);
  const applied: string[] = await db('knex_migrations').pluck('name');
  const newer = applied.filter(name => !available.includes(name));
  if (newer.length > 0)
    throw new Error(
      `A newer version of Agent Workloads has changed this database (${newer.join(
        ', ',
      )}), so this version can't use it. Nothing is lost: start the newer version again, or restore the copy from before the upgrade. Do not copy its migrations into this version`,
    );
}
