import { resolvePackagePath } from '@backstage/backend-plugin-api';
import { TestDatabases } from '@backstage/backend-test-utils';
import { migrate } from '../../core/storage/history/migrate';
import { listBatchAuthors } from './authors';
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

it.each(databases.eachSupportedId())(
  'gives an old copy its earlier authors and related batches on %p',
  async databaseId => {
    const db = await databases.init(databaseId);
    await migrate(db);
    const store = new BatchStore(db);
    const first = await store.add(aBatch('a'));
    const addOldCopy = (id: string, by: string, ancestors: string[]) => {
      const copy = { ...aBatch(id, by), firstBatch: 'a', ancestors };
      return store.add(copy);
    };
    await addOldCopy('b', 'user:default/grace', ['a']);
    await addOldCopy('c', 'user:default/lin', ['a', 'b']);
    await db('batches').update({ first_batch: null });
    await db.migrate.down({
      directory: resolvePackagePath(
        '@agent-workloads/backstage-plugin-agent-workloads-backend',
        'migrations',
      ),
      name: '20270145_batch_authors.js',
    });
    await migrate(db);

    const authors: string[][] = [];
    for await (const batch of store.listRelated(first))
      authors.push(listBatchAuthors(batch).sort());
    expect(authors).toEqual([
      ['user:default/ada', 'user:default/grace', 'user:default/lin'],
      ['user:default/ada', 'user:default/grace'],
      ['user:default/ada'],
    ]);
  },
);
