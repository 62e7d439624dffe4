import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { computeObjectionKey } from '../domain/gate/objections';
import { DatabaseHistory } from './history/DatabaseHistory';
import { ObjectionStore } from './ObjectionStore';

const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });
const KEYS = Array.from({ length: 1000 }, (_, index) =>
  computeObjectionKey({ id: 'a', title: `${index}`, kind: 'refund' }),
);
const at = (minute: number) => `2026-11-23T12:${minute}:00Z`;
const gateOf = (run: string, minute: number, more: object = {}) => ({
  clusterUid: 'c',
  namespace: 'demo',
  pipeline: 'refunds',
  workflowUid: run,
  nodeId: 'legal',
  openedAt: at(minute),
  ...more,
});
const rejected = (minute: number) =>
  new Map(
    KEYS.map(key => [
      key,
      { kind: 'rejected' as const, at: at(minute), comment: 'No\u0000' },
    ]),
  );

it.each(databases.eachSupportedId())(
  'keeps objections until another run approves the action, on %s',
  async id => {
    const knex = await databases.init(id);
    await DatabaseHistory.create(mockServices.database({ knex }));
    const store = new ObjectionStore(knex);
    const count = async (more?: object) =>
      (await store.find(gateOf('next', 50, more), KEYS)).size;
    const first = gateOf('first', 10);
    await store.add(first, rejected(11));
    expect([await count(), await count({ pipeline: 'other' })]).toEqual([
      1000, 0,
    ]);

    await store.clear({ ...first, nodeId: 'finance' }, KEYS, at(12));
    expect(await count()).toBe(1000);

    await store.clear(gateOf('second', 20), KEYS.slice(1), at(21));
    await store.add(first, rejected(11));
    expect(await count()).toBe(1);

    await store.add(first, rejected(30));
    expect(await count()).toBe(1000);
  },
);
