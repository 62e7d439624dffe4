import { TestDatabases } from '@backstage/backend-test-utils';
import { migrate } from '../../core/storage/history/migrate';
import { aBackfill } from './__testUtils__/aBackfill';
import { BackfillStore } from './BackfillStore';

jest.setTimeout(60_000);

const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });

it.each(databases.eachSupportedId())(
  'admits one active backfill, loses no simultaneous change, and prunes only ended ones, on %s',
  async database => {
    const db = await databases.init(database);
    await migrate(db);
    const store = new BackfillStore(db);
    const create = (id: string) => store.create('c', aBackfill('demo', id));
    const created = await Promise.all(['a', 'b', 'c'].map(create));
    const [id = '', ...others] = created.flatMap(each => each?.id ?? []);
    expect(others).toEqual([]);

    const changes = [{ finishedAt: 'now' }, { isNotified: true }] as const;
    await Promise.all(
      changes.map(change => store.update(id, each => ({ ...each, ...change }))),
    );
    expect(await store.get(id)).toMatchObject({ ...changes[0], ...changes[1] });
    await create('next');
    expect(await store.listPending('c')).toMatchObject([{ id: 'next' }]);

    await store.prune(new Date('2030-01-01'));
    expect(await store.listLatest('c', 'demo-backup', 5)).toMatchObject([
      { id: 'next' },
    ]);
  },
);
