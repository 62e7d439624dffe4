import { resolvePackagePath } from '@backstage/backend-plugin-api';
import { TestDatabases } from '@backstage/backend-test-utils';
import { migrate } from './migrate';

const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });
const directory = resolvePackagePath(
  '@agent-workloads/backstage-plugin-agent-workloads-backend',
  'migrations',
);

async function lockedDatabase() {
  const db = await databases.init('SQLITE_3');
  await migrate(db);
  await db('knex_migrations_lock').update({ is_locked: 1 });
  return db;
}

it('waits while another replica brings the tables up to date', async () => {
  const db = await lockedDatabase();
  const pause = jest.fn(() =>
    db('knex_migrations_lock').update({ is_locked: 0 }),
  );
  await migrate(db, { pause });
  expect(pause).toHaveBeenCalledTimes(1);
});

if (databases.supports('POSTGRES_18'))
  it('lets replicas start together on an empty database', async () => {
    const db = await databases.init('POSTGRES_18');
    await Promise.all([migrate(db), migrate(db), migrate(db)]);
    expect(await db('knex_migrations_lock').pluck('is_locked')).toEqual([0]);
  });

it('adds the column for targets, and removes it in a rollback', async () => {
  const db = await databases.init('SQLITE_3');
  await migrate(db);
  expect(await db.schema.hasColumn('attempts', 'target')).toBe(true);
  // Later migrations have indexes on the column.
  for (const name of [
    '20270137_attempt_began_at.js',
    '20270135_entity_indexes.js',
    '20261228_attempt_targets.js',
  ])
    await db.migrate.down({ directory, name });
  expect(await db.schema.hasColumn('attempts', 'target')).toBe(false);
});

it('hands the runs without a gate that an earlier release archived to Insights', async () => {
  const db = await databases.init('SQLITE_3');
  await migrate(db);
  const name = '20270153_count_gateless_runs.js';
  await db('knex_migrations').where({ name }).delete();
  const row = {
    cluster_uid: 'cluster',
    cluster: 'embedded',
    namespace: 'demo',
    pipeline: 'backup',
    attempt: 1,
    phase: 'Failed',
    newest: true,
    search: '',
    ended: true,
    summed: true,
    created_at: '2026-11-23T12:00:00Z',
    record: '{}',
  };
  await db('attempts').insert([
    { ...row, workload_uid: 'a', name: 'gated', gateless_finished_at: null },
    {
      ...row,
      workload_uid: 'b',
      name: 'gateless',
      gateless_finished_at: row.created_at,
    },
  ]);
  await db.migrate.up({ directory, name });
  expect(await db('attempts').where({ summed: false }).pluck('name')).toEqual([
    'gateless',
  ]);
});

it('gives up if the lock stays', async () => {
  const db = await lockedDatabase();
  await expect(migrate(db, { lockTimeoutMs: -1 })).rejects.toMatchObject({
    name: 'MigrationLocked',
  });
});

it('says that a newer version wrote the data', async () => {
  const db = await databases.init('SQLITE_3');
  await migrate(db);
  await db('knex_migrations').insert({ name: '20990101_later.js', batch: 2 });
  await expect(migrate(db)).rejects.toThrow(
    /A newer version .*20990101_later\.js.* Nothing is lost/,
  );
});
