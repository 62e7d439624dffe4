import { TestDatabases } from '@backstage/backend-test-utils';
import { EMPTY_RECORD } from '../domain/job/Job';
import { migrate } from './history/migrate';
import { JobStore } from './JobStore';

jest.setTimeout(60_000);

const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });
const NOW = new Date('2026-11-23T12:00:00Z');
const KEY = {
  namespace: 'demo',
  kind: 'Template',
  name: 'import',
  uid: 'first',
} as const;

it.each(databases.eachSupportedId())(
  'counts simultaneous ends once each, and forgets them with the job, on %s',
  async id => {
    const db = await databases.init(id);
    await migrate(db);
    const store = new JobStore(db);
    const fail = (run: string) =>
      store.recordRunEnd(
        'c',
        KEY,
        { id: run, outcome: 'failure', at: '2026-11-23T12:00:00Z' },
        NOW,
      );
    const read = async () => (await store.getAll('c', [KEY], NOW))[0]?.record;
    await Promise.all(['a', 'b', 'c', 'a', 'b'].map(fail));
    const record = { ...EMPTY_RECORD, observed: { timing: '' } };
    await store.save('c', [{ ...KEY, uid: undefined, record }], NOW);
    expect(await read()).toMatchObject({
      results: { failureCount: 3 },
      observed: { timing: '' },
    });
    const job = { ...KEY, clusterUid: 'c' };
    const at = '2026-11-23T12:00:00Z';
    for (const [subject, state, attempt] of [
      ['retried', 'Succeeded', 2],
      ['retried', 'Failed', 1],
      ['retried', 'Missed', 0],
      ['open', 'Failed', 1],
      ['other', 'Failed', 1],
    ] as const)
      await store.subjects.record([
        { job, attempt, result: { subject, state, at, run: subject } },
      ]);
    const dismissal = { values: ['other'], by: 'user:default/ada' };
    expect(await store.dismiss('c', KEY, dismissal, NOW)).toBe(true);
    expect((await read())?.missing).toEqual({ count: 1, latest: 'open' });
    const { uid: _uid, ...key } = KEY;
    expect(await store.listTroubled('c', NOW)).toEqual([key]);
    expect(await store.listTemplates('c')).toEqual([key]);
    expect(await store.list('c', NOW)).toHaveLength(1);

    await store.save(
      'c',
      [{ ...KEY, uid: 'second', record: EMPTY_RECORD }],
      NOW,
    );
    expect(await read()).toEqual(EMPTY_RECORD);
  },
);
