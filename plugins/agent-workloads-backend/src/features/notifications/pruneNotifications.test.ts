import { aWorkload, FakeClock, InMemoryClusterStore } from '../../testUtils';
import { openTestDatabase } from '../../testUtils/openTestDatabase';
import { NotificationStore } from './NotificationStore';
import { pruneNotifications } from './pruneNotifications';

const OLD = '2026-11-01T00:00:00Z';
const RECENT = '2026-11-22T00:00:00Z';

it('deletes only the records that can no longer prevent a repetition, on every page', async () => {
  const db = openTestDatabase();
  const log = new NotificationStore(db);
  const store = new InMemoryClusterStore({ namespaces: ['demo', 'other'] });
  let count = 0;
  const record = (
    name: string,
    { at = OLD, namespace = 'demo', people = [] as string[] } = {},
  ) => {
    const scope = String(1000 + count++);
    const sent = { scope, workloadUid: name, attempt: 1, content: 'x', people };
    return log.put(store.clusterUid, { namespace, name }, sent, new Date(at));
  };
  async function prune() {
    await pruneNotifications(store, {
      log,
      clock: new FakeClock(),
    });
    return db('notices')
      .whereNot({ name: 'running' })
      .orderBy('scope')
      .pluck('name');
  }
  const ends = { running: undefined, 'just-ended': RECENT, ended: OLD };
  for (const [name, finishedAt] of Object.entries(ends))
    store.put(
      aWorkload({ metadata: { name, uid: name }, status: { finishedAt } }),
    );
  for (let n = 0; n < 500; n++) await record('running');
  for (const name of ['just-ended', 'ended', 'gone', 'open'])
    await record(name);
  await record('open', { people: ['user:default/ada'] });
  await record('just-sent', { at: RECENT });
  await record('unreadable', { namespace: 'other' });
  store.workloads.unlisted.set('other', 'forbidden');

  store.workloads.synced = false;
  expect(await prune()).toHaveLength(7);
  store.workloads.synced = true;
  expect(await prune()).toEqual([
    'just-ended',
    'open',
    'open',
    'just-sent',
    'unreadable',
  ]);
  expect(await db('notices').where({ name: 'running' })).toHaveLength(500);
});
