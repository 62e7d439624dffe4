import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { ALL_RULES, findDailyLimitBlocker } from '../domain/rules/dailyLimits';
import { DatabaseHistory } from './history/DatabaseHistory';
import { toGateKey } from './ActionStore';
import { FRAME } from '../../features/policies/__testUtils__/pastGates';
import { createTestBackend } from '../../testUtils/createTestBackend';
import { AutoApprovalStore } from './AutoApprovalStore';

const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });
const gate = (name: string) => ({
  cluster: 'embedded',
  clusterUid: 'cluster-uid-1',
  namespace: 'demo',
  pipeline: 'refunds',
  workflowUid: name,
  nodeId: 'gate',
  day: '2026-11-23',
});
const link = {
  workload: 'w',
  attempt: 1,
  nodeId: 'gate',
  at: '2026-11-23T12:00:00Z',
};
const pass = (index: number) => ({
  index,
  rule: 'small',
  amount: { value: '60', currency: 'EUR' },
});

describe.each(databases.eachSupportedId())('RulePasses on %p', database => {
  async function start() {
    const knex = await databases.init(database);
    await DatabaseHistory.create(mockServices.database({ knex }));
    // Each one is a replica that has just started.
    // Without the restore marker, only the store's own lock keeps the replicas apart.
    const replica = () =>
      new AutoApprovalStore(knex, {
        detectRestore: async () => {},
        restoredAt: async () => undefined,
        record: (_, write) => knex.transaction(write),
      });
    const spent = async () =>
      (await replica().getUsage(gate('any'))).usage.get(ALL_RULES);
    return { knex, replica, spent };
  }

  it('lets no more pass than the limit if 30 gates count at the same time', async () => {
    const { replica, spent } = await start();
    const results = await Promise.all(
      Array.from({ length: 30 }, (_, place) =>
        replica().record(
          gate(`g-${place}`),
          { autoApprovals: [pass(0)], link },
          account =>
            !findDailyLimitBlocker(account.usage, pass(0), {
              frame: FRAME,
              rule: {},
            }),
        ),
      ),
    );
    expect(results.filter(Boolean)).toHaveLength(8);
    expect(await spent()).toEqual({
      actions: 8,
      sums: [{ value: '480', currency: 'EUR' }],
    });
  });

  it('gives back only what provably did not run', async () => {
    const { knex, replica, spent } = await start();
    const actionStore = createTestBackend({ db: knex }).services.execution
      .actionStore;
    const at = gate('rejected');
    const key = toGateKey(at);
    await actionStore.registerGate(
      { ...at, name: 'w', workloadUid: 'u' },
      { uses: {} },
    );
    await replica().record(at, { autoApprovals: [0, 1, 2].map(pass), link });
    const action = {
      id: 'a',
      title: 'Refund',
      use: 'shop:refund',
      input: {},
      idempotent: false,
    };
    const actions = [0, 1].map(index => ({ index, action }));
    await actionStore.enqueue(at, { actions, by: 'policy', isEarly: true });
    await actionStore.claim(
      key,
      { index: 0, by: 'policy', action, state: 'queued' },
      'try',
    );
    await actionStore.recordResult(
      key,
      { index: 0, claim: 'try' },
      { state: 'failed' },
    );
    await replica().release(at);
    expect((await spent())?.actions).toBe(2);
    await actionStore.cancelPending(key);
    expect((await spent())?.actions).toBe(1);
  });
});
