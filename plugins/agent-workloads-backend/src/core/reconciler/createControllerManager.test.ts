import { mockServices } from '@backstage/backend-test-utils';
import type { LeaseLock } from '../runtime/LeaderElector';
import {
  anEnvironment,
  aSchedule,
  aTemplate,
  aWorkflow,
  aWorkload,
  FakeClock,
  InMemoryClusterStore,
} from '../../testUtils';
import { RUN, SETTINGS } from '../../testUtils/reconcilerHarness';
import { openTestDatabase } from '../../testUtils/openTestDatabase';
import { SILENT_LOGGER } from '../../testUtils/backstageStubs';
import { createTestBackend } from '../../testUtils/createTestBackend';

const KEY = { namespace: 'demo', name: 'competitors' };

function anOperator(
  lease?: LeaseLock,
  db = openTestDatabase(),
  logger = SILENT_LOGGER,
) {
  const clock = new FakeClock();
  const store = new InMemoryClusterStore({ now: () => clock.now() });
  const {
    controllers: operator,
    services: { history, approverValidator },
  } = createTestBackend({
    db,
    clock,
    settings: SETTINGS,
    backstage: { logger },
    connection: { store, ...(lease && { lease }) },
  });
  jest.spyOn(approverValidator, 'check').mockResolvedValue([]);
  store.put(anEnvironment());
  return { clock, store, db, history, operator };
}

// The first database takes real time to migrate.
beforeAll(() => openTestDatabase().raw('select 1'));

/** Lets queues and passes run. */
const settle = async (clock: FakeClock) => {
  for (let turn = 0; turn < 20; turn += 1) await clock.advance(10);
};

it('reconciles what is there at its start and what changes later', async () => {
  const { clock, store, operator } = anOperator();
  store.put(aTemplate());
  store.put(aWorkload());
  operator.start();
  await settle(clock);
  expect(store.workflows.get(RUN)).toBeDefined();
  expect(store.events.map(({ reason }) => reason)).toContain('Running');
  expect(operator.health()).toEqual([
    { cluster: 'embedded', healthy: true, leading: true, backlog: 0 },
  ]);
  await operator.stop();
});

describe("until the watch delivers the controller's own status", () => {
  async function changeRunTwice() {
    const { clock, store, operator } = anOperator();
    store.put(aTemplate());
    store.put(aWorkload());
    operator.start();
    await settle(clock);
    const deliver = store.workloads.hold();
    const writes = jest.spyOn(store, 'replaceStatus');
    for (const stage of ['waiting', 'succeeded'] as const) {
      const run = store.workflows.get(RUN) ?? aWorkflow(stage);
      store.put({ ...run, status: aWorkflow(stage).status });
      await settle(clock);
    }
    expect(writes).toHaveBeenCalledTimes(1);
    return { clock, store, operator, deliver, writes };
  }

  it('a change of the run waits, and is reconciled right afterwards', async () => {
    const { clock, store, operator, deliver, writes } = await changeRunTwice();
    deliver();
    await settle(clock);
    expect(writes).toHaveBeenCalledTimes(2);
    expect(store.workloads.get(KEY)?.status?.finishedAt).toBeDefined();
    await operator.stop();
  });

  it('the wait ends after a second, because the watch may be broken', async () => {
    const { clock, operator, writes } = await changeRunTwice();
    await clock.advance(600);
    await settle(clock);
    expect(writes.mock.calls.length).toBeGreaterThan(1);
    await operator.stop();
  });
});

it('writes progress at most every two seconds, and anything else at once', async () => {
  const { clock, store, operator } = anOperator();
  store.put(aTemplate());
  store.put(aWorkload());
  operator.start();
  await settle(clock);
  const change = async (stage: 'scraping' | 'waiting', steps = 0) => {
    const { status } = aWorkflow(stage);
    const nodes = { ...status?.nodes };
    for (let step = 0; step < steps; step += 1) {
      const id = `step-${step}`;
      nodes[id] = {
        id,
        name: id,
        displayName: id,
        type: 'Pod',
        phase: 'Succeeded',
      };
    }
    const run = store.workflows.get(RUN) ?? aWorkflow(stage);
    store.put({ ...run, status: { ...status, nodes } });
    await settle(clock);
  };
  await change('scraping');
  const writes = jest.spyOn(store, 'replaceStatus');
  await change('scraping', 1);
  await change('scraping', 2);
  expect(writes).not.toHaveBeenCalled();
  await clock.advance(1_400);
  await settle(clock);
  expect(writes).toHaveBeenCalledTimes(1);
  expect(store.workloads.get(KEY)?.status?.nodes?.Succeeded).toBe(2);
  await change('waiting');
  expect(store.workloads.get(KEY)?.status?.phase).toBe('Suspended');
  await operator.stop();
});

it('launches the workload of a schedule at its time, and looks after it', async () => {
  const { clock, store, operator } = anOperator();
  store.put(aTemplate());
  operator.start();
  store.schedules.put(
    aSchedule({
      metadata: { creationTimestamp: '2026-11-23T12:00:00Z' },
      spec: { schedule: '5 12 * * *' },
    }),
  );
  await settle(clock);
  expect(store.workloads.list()).toEqual([]);
  await clock.advance(5 * 60_000);
  await settle(clock);
  expect(store.workloads.list()).toMatchObject([
    { status: { argoWorkflow: {} } },
  ]);
  await operator.stop();
});

it('runs workloads in a cluster that does not know schedules yet', async () => {
  const { clock, store, operator } = anOperator();
  store.schedules.cache.synced = false;
  store.schedules.cache.problem = 'apply install/base again';
  store.put(aTemplate());
  store.put(aWorkload());
  operator.start();
  await settle(clock);
  expect(store.workflows.get(RUN)).toBeDefined();
  expect(operator.health()).toMatchObject([{ healthy: true }]);
  await operator.stop();
});

it('looks again at what could not start when a template comes', async () => {
  const { clock, store, operator } = anOperator();
  store.put(aWorkload());
  operator.start();
  await settle(clock);
  expect(store.workloads.get(KEY)?.status?.phase).toBe('Pending');
  store.put(aTemplate());
  await settle(clock);
  expect(store.workflows.get(RUN)).toBeDefined();
  await operator.stop();
});

it('does nothing while another replica leads, and says so', async () => {
  const { clock, store, operator } = anOperator({
    read: async () => ({
      holder: 'other',
      renewedAt: undefined,
      durationSeconds: 15,
      transitions: 0,
      resourceVersion: '1',
    }),
    create: async () => false,
    update: async () => false,
  });
  store.put(aTemplate());
  store.put(aWorkload());
  operator.start();
  await settle(clock);
  expect(store.writes).toEqual([]);
  expect(operator.health()).toMatchObject([{ leading: false }]);
  await operator.stop();
});

it('does nothing before its caches are filled', async () => {
  const { clock, store, operator } = anOperator();
  store.workflows.synced = false;
  store.put(aTemplate());
  store.put(aWorkload());
  operator.start();
  await settle(clock);
  expect(store.writes).toEqual([]);
  expect(operator.health()).toMatchObject([
    { healthy: false, message: 'not yet read' },
  ]);
  store.workflows.synced = true;
  await clock.advance(1000);
  await settle(clock);
  expect(store.workflows.get(RUN)).toBeDefined();
  await operator.stop();
});

it('lets go of the Workflow of a workload that was removed against its finalizer', async () => {
  const { clock, store, operator } = anOperator();
  operator.start();
  store.put(aWorkflow('succeeded'));
  store.remove('Workflow', RUN);
  await settle(clock);
  expect(store.workflows.get(RUN)).toBeUndefined();
  await operator.stop();
});

it('lets go of such a Workflow, too, when it was removed while nobody led', async () => {
  const { clock, store, operator } = anOperator();
  store.put(aWorkflow('succeeded'));
  store.remove('Workflow', RUN);
  operator.start();
  await settle(clock);
  expect(store.workflows.get(RUN)).toBeUndefined();
  await operator.stop();
});

it('ends in the archive what was removed against its finalizer, at once and while nobody led', async () => {
  const { clock, store, db, history, operator } = anOperator();
  const phases = async () =>
    (await history.list({ limit: 5 })).items.map(({ phase }) => phase);
  store.put(aTemplate());
  store.put(aWorkload());
  operator.start();
  await settle(clock);
  expect(await phases()).toEqual(['Running']);
  store.vanish('AgentWorkload', KEY);
  await settle(clock);
  const [row] = (await history.list({ limit: 5 })).items;
  expect(row).toMatchObject({
    phase: 'Failed',
    ended: true,
    status: {
      message: expect.stringContaining('force-deleted from the cluster'),
      conditions: expect.arrayContaining([
        expect.objectContaining({ type: 'Succeeded', status: 'False' }),
      ]),
    },
  });
  await operator.stop();

  if (!row) throw new Error('gone');
  await history.upsert({
    ...row,
    workloadUid: 'removed-meanwhile',
    name: 'meanwhile',
    phase: 'Suspended',
    ended: false,
  });
  const restarted = anOperator(undefined, db);
  restarted.operator.start();
  await settle(restarted.clock);
  expect(await phases()).toEqual(['Failed', 'Failed']);
  await restarted.operator.stop();
});

it('touches nothing in a namespace that it has not listed, and goes on in the others', async () => {
  const { clock, store, operator } = anOperator();
  store.namespaces = ['demo', 'other'];
  store.workflows.unlisted.set('demo', 'forbidden');
  store.put(aTemplate());
  store.put(aWorkload());
  const there = { namespace: 'other', name: 'competitors' };
  store.put(aWorkload({ metadata: { ...there, uid: 'uid-other' } }));
  operator.start();
  await settle(clock);
  expect(store.workloads.get(there)?.status?.phase).toBe('Pending');
  expect(store.workloads.get(KEY)?.status).toBeUndefined();
  store.workflows.unlisted.clear();
  await clock.advance(1000);
  await settle(clock);
  expect(store.workflows.get(RUN)).toBeDefined();
  await operator.stop();
});

it('deletes and ends nothing in a namespace that left its view, until that is gone', async () => {
  const { clock, store, history, operator } = anOperator();
  store.put(aTemplate());
  store.put(aWorkload());
  operator.start();
  await settle(clock);
  const phases = async () =>
    (await history.list({ limit: 5 })).items.map(({ phase }) => phase);
  store.namespaces = [];
  store.vanish('AgentWorkload', KEY);
  store.namespaceChanged('demo');
  const { length } = store.writes;
  await settle(clock);
  expect(await phases()).toEqual(['Running']);
  expect(store.writes).toHaveLength(length);
  store.goneNamespaces.add('demo');
  store.namespaceChanged('demo');
  await settle(clock);
  expect(await phases()).toEqual(['Failed']);
  await operator.stop();
});

it('ends what was removed while its namespace was out of view, when that comes back', async () => {
  const { clock, store, history, operator } = anOperator();
  store.put(aTemplate());
  store.put(aWorkload());
  operator.start();
  await settle(clock);
  store.namespaces = [];
  store.vanish('AgentWorkload', KEY);
  await settle(clock);
  store.namespaces = ['demo'];
  store.namespaceChanged('demo');
  await settle(clock);
  expect((await history.list({ limit: 5 })).items).toMatchObject([
    { phase: 'Failed', ended: true },
  ]);
  await operator.stop();
});

it('stops for good', async () => {
  const { clock, store, operator } = anOperator();
  store.put(aTemplate());
  operator.start();
  await operator.stop();
  store.put(aWorkload());
  await settle(clock);
  expect(store.writes).toEqual([]);
});

it('warns of a Lease that it lost, and not of one that it gives back', async () => {
  let held = true;
  const logger = mockServices.logger.mock();
  logger.child.mockReturnValue(logger);
  const { clock, operator } = anOperator(
    {
      read: async () => undefined,
      create: async () => held,
      update: async () => held,
    },
    undefined,
    logger,
  );
  operator.start();
  await settle(clock);
  held = false;
  await clock.advance(3_000);
  expect(logger.warn).toHaveBeenCalledTimes(1);
  held = true;
  await clock.advance(3_000);
  expect(operator.health()).toMatchObject([{ leading: true }]);
  await operator.stop();
  expect(logger.warn).toHaveBeenCalledTimes(1);
});
