import { TestDatabases } from '@backstage/backend-test-utils';
import { migrate } from '../../core/storage/history/migrate';
import { BatchStore, type BatchRecord } from './BatchStore';

jest.setTimeout(60_000);

const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });

const aBatch = (id: string, createdBy = 'user:default/ada'): BatchRecord => ({
  id,
  createdBy,
  createdAt: '2026-11-23T12:00:00.000Z',
  launch: {
    cluster: 'embedded',
    namespace: 'demo',
    objective: 'Text with \0',
    pipeline: { name: 'change' },
  },
  targetParameter: 'component',
  requestDigest: 'first',
  targets: ['x', 'y'].map(name => ({ entityRef: name, name })),
});

it.each(databases.eachSupportedId())(
  'adds a batch once, merges concurrent changes, and lists pages on %p',
  async databaseId => {
    const db = await databases.init(databaseId);
    await migrate(db);
    const store = new BatchStore(db);
    for (const id of ['a', 'b', 'c']) await store.add(aBatch(id));
    await store.add(aBatch('d', 'user:default/grace'));
    const batch = await store.add({ ...aBatch('a'), requestDigest: 'second' });
    expect(batch).toEqual(aBatch('a'));
    expect(await store.get('\0')).toBeUndefined();

    await Promise.all([
      store.update(batch, new Map([['x', { uid: 'uid-x' }]])),
      store.update(batch, new Map([['x', { stoppedAttempt: 1 }]])),
    ]);
    expect((await store.get('a'))?.targets).toEqual([
      { entityRef: 'x', name: 'x', uid: 'uid-x', stoppedAttempt: 1 },
      { entityRef: 'y', name: 'y' },
    ]);

    const first = await store.list(batch.createdBy, { limit: 2 });
    const cursor = first.nextCursor;
    const second = await store.list(batch.createdBy, { limit: 2, cursor });
    expect([first, second]).toMatchObject([
      { items: [{ id: 'c' }, { id: 'b' }] },
      { items: [{ id: 'a' }], nextCursor: undefined },
    ]);

    await store.prune(new Date('2027-01-01'), async ({ id }) => id === 'b');
    expect(await db('batches').pluck('id')).toEqual(['b']);
  },
);
