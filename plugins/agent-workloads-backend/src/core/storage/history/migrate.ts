import { readdir } from 'node:fs/promises';
import { setTimeout as wait } from 'node:timers/promises';
import { resolvePackagePath } from '@backstage/backend-plugin-api';
import type { Knex } from 'knex';

/** Longer than a migration takes. A replica that ended in the middle leaves the lock behind. */
const LOCK_TIMEOUT_MS = 60_000;

/** Brings the tables up to date. If another replica does it now, it waits for that. */
export async function migrate(
  db: Knex,
  {
    patienceMs = LOCK_TIMEOUT_MS,
    pause = () => wait(500),
  }: { patienceMs?: number; pause?: () => Promise<unknown> } = {},
): Promise<void> {
  const directory = resolvePackagePath(
    '@agent-workloads/backstage-plugin-agent-workloads-backend',
    'migrations',
  );
  await assertNotNewer(db, directory);
  const end = Date.now() + patienceMs;
  for (;;) {
    try {
      await db.migrate.latest({ directory });
      return;
    } catch (error) {
      const isLocked =
        error instanceof Error && error.name === 'MigrationLocked';
      if (!isLocked || Date.now() > end) throw error;
      await pause();
    }
  }
}

/** Knex would call the folder corrupt, and people would copy the missing files. Then this version misreads newer records. */
async function assertNotNewer(db: Knex, directory: string): Promise<void> {
  if (!(await db.schema.hasTable('knex_migrations'))) return;
  const known = await readdir(directory);
  const done: string[] = await db('knex_migrations').pluck('name');
  const newer = done.filter(name => !known.includes(name));
  if (newer.length > 0)
    throw new Error(
      `A newer version of Agent Workloads has changed this database (${newer.join(
        ', ',
      )}), so this version can't use it. Nothing is lost: start the newer version again, or restore the copy from before the upgrade. Do not copy its migrations into this version`,
    );
}
