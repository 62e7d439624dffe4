import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import {
  ALL_RULES,
  findDailyLimitBlocker,
} from '../../core/domain/rules/dailyLimits';
import { DatabaseHistory } from '../../core/storage/history';
import { toGateKey, ActionStore } from '../../core/storage/ActionStore';
import { FakeClock } from '../../testUtils';
import { FRAME } from './__testUtils__/pastGates';
import { AutoApprovalStore } from './AutoApprovalStore';

const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });
const gate = (name: string) => ({
  ...{ clusterUid: 'c', namespace: 'demo', pipeline: 'refunds' },
  ...{ workflowUid: name, nodeId: 'gate', day: '2026-11-23' },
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
    const replica = () => new AutoApprovalStore(knex);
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
    const actionStore = new ActionStore(knex, new FakeClock());
    const at = gate('rejected');
    const key = toGateKey(at);
    await actionStore.registerGate(
      { ...at, cluster: 'c', name: 'w', workloadUid: 'u' },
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
