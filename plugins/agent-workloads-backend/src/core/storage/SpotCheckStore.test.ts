import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { DatabaseHistory } from './history/DatabaseHistory';
import { restorableGate } from './restore/__testUtils__/restorableGate';
import { SpotCheckStore } from './SpotCheckStore';

const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });
const AT = '2026-11-23T10:00:00Z';
const scopeOf = (nodeId: string) => ({
  clusterUid: 'c',
  namespace: 'demo',
  pipeline: 'refunds',
  workflowUid: 'w',
  nodeId,
});

describe.each(databases.eachSupportedId())('on %p', database => {
  async function start() {
    const knex = await databases.init(database);
    await DatabaseHistory.create(mockServices.database({ knex }));
    const store = new SpotCheckStore(knex);
    const open = (nodeId: string, isDrawn: boolean, waiting: string[] = []) => {
      const link = { workload: 'w', attempt: 1, nodeId, at: AT };
      const check = { link, acceptedRate: 0.02, actionIds: ['a'], rejected: 0 };
      return store.open(scopeOf(nodeId), {
        checks: ['one', 'other'].map(rule => ({ ...check, rule })),
        isDrawn,
        requester: 'user:default/rita',
        isWaiting: gate => waiting.includes(gate.nodeId),
      });
    };
    return { store, open };
  }

  it('checks one gate in place of a withdrawn one, and none while it waits', async () => {
    const { open } = await start();
    await open('drawn', true);
    expect(await open('early', false, ['drawn'])).toBe(false);
    const next = ['a', 'b', 'c', 'd'];
    const opened = await Promise.all(next.map(id => open(id, false, next)));
    expect(opened.filter(Boolean)).toHaveLength(1);
  });

  it('pauses when a decision is recorded again after a crash', async () => {
    const { store, open } = await start();
    const reject = (id: string) =>
      store.settle(scopeOf(id), { at: AT, isRejected: () => true });
    for (const id of ['a', 'b', 'c']) await open(id, true);
    for (const id of ['a', 'b']) await reject(id);
    jest.spyOn(store, 'listRecent').mockRejectedValueOnce(new Error('Died'));
    await expect(reject('c')).rejects.toThrow('Died');
    await reject('c');
    expect((await store.listPaused(scopeOf(''))).size).toBe(2);
  });

  it('pauses for simultaneous rejections, and keeps the pause when it prunes', async () => {
    const { store, open } = await start();
    const gates = ['a', 'b', 'c'];
    for (const id of gates) await open(id, true);
    await Promise.all(
      gates.map(id =>
        store.settle(scopeOf(id), { at: AT, isRejected: () => true }),
      ),
    );
    await store.prune(new Date('2030-01-01'));
    await store.reset(scopeOf(''), 'other');
    expect([...(await store.listPaused(scopeOf(''))).keys()]).toEqual(['one']);
  });
});

it.each([
  [false, ['read', 'refund']],
  [true, []],
])(
  'with a spot check (%s), starts these actions early: %j',
  async (isDrawn, early) => {
    const actions = ['read', 'refund', 'large'].map(id => ({
      id,
      title: id,
      use: 'shop:refund',
      independent: true,
      parameters: { id, amount: 10, currency: 'EUR' },
    }));
    const gate = await restorableGate(
      await databases.init('SQLITE_3'),
      actions,
    );
    jest.spyOn(gate.ports.policy, 'evaluate').mockResolvedValue({
      verdict: 'allow',
      reasons: [],
      actions: ['refund', 'large'].map(id => ({
        id,
        verdict: 'review' as const,
        reasons: [{ code: 'unsure', message: 'Unsure.' }],
      })),
      teamsMayOverrule: { reasons: ['unsure'], amountPerDay: { EUR: 100 } },
    });
    const origin = {
      people: [],
      since: '2026-11-01T00:00:00Z',
      acceptedRate: 0,
    };
    gate.ports.pipelinePolicies = {
      evaluate: async () => ({
        verdict: 'allow',
        reasons: [],
        rules: [{ name: 'small', actions: ['refund'], origin }],
      }),
    };
    const { sealer } = gate.ports;
    gate.ports.sealer = {
      verify: (...all) => sealer.verify(...all),
      findSealer: () => gate.ports.sealer,
      seal: (kind, ...rest) =>
        kind === 'draw' ? `${Number(!isDrawn)}` : sealer.seal(kind, ...rest),
    };
    await gate.finish();
    expect(gate.ran).toEqual(early);
    await gate.decide();
    await gate.finish();
    expect(gate.ran).toEqual(['read', 'refund', 'large']);
  },
);
