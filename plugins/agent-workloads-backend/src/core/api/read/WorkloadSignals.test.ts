import { mockServices } from '@backstage/backend-test-utils';
import {
  aWorkload,
  FakeClock,
  InMemoryClusterStore,
  TEST_SEALER,
} from '../../../testUtils';
import { allowing } from '../../../testUtils/anAdministrator';
import { ActiveViewers } from '../callers/ActiveViewers';
import { LiveWorkloads } from './LiveWorkloads';
import { WorkloadSignals } from './WorkloadSignals';
import { anArchive } from '../../../testUtils/openTestDatabase';

const MARKETING = 'group:default/marketing';
const { uid } = aWorkload().metadata;

function start() {
  const clock = new FakeClock();
  const store = new InMemoryClusterStore();
  const clusters = new Map([[store.name, store]]);
  const audience = new ActiveViewers(clock);
  const publish = jest.fn().mockResolvedValue(undefined);
  const stops = { onChange: jest.fn() };
  const live = {
    clusters,
    sealer: TEST_SEALER,
    history: anArchive(),
  };
  new WorkloadSignals({
    clusters,
    liveWorkloads: new LiveWorkloads(live),
    audience,
    stops,
    signals: { publish },
    clock,
    logger: mockServices.logger.mock(),
  }).start();
  return {
    audience,
    clock,
    publish,
    stops,
    store,
    /** This person opens a list, and may read what the group owns, or everything. */
    look(name: string, group?: string) {
      const userEntityRef = `user:default/${name}`;
      audience.add({
        person: { userEntityRef, ownershipEntityRefs: [] },
        readable: allowing(({ owner }) => !group || owner === group),
      });
    },
    /** Who hears of a change, and what. */
    async heard(owner?: string) {
      publish.mockClear();
      store.put(aWorkload({ spec: { owner } }));
      store.put(aWorkload({ spec: { owner } }));
      await clock.advance(1_000);
      return publish.mock.calls.map(([{ recipients, message }]) => [
        recipients.entityRef ?? recipients.type,
        message,
      ]);
    },
  };
}

it('tells browsers about changes, and not about what it finds at its start', async () => {
  const { store, look, heard } = start();
  look('ada');
  store.workloads.synced = false;
  expect(await heard()).toEqual([]);
  store.workloads.synced = true;
  expect(await heard()).toEqual([[['user:default/ada'], { uid }]]);
});

it('says when a run begins to wait at a gate, but not again for its next change', async () => {
  const { clock, store, publish, look } = start();
  look('ada');
  for (const phase of ['Running', 'Suspended', 'Suspended'] as const) {
    store.put(aWorkload({ status: { phase } }));
    await clock.advance(10);
  }
  await clock.advance(1_000);
  expect(publish.mock.calls.map(([{ message }]) => message)).toEqual([
    { uid },
    { uid, isAtGate: true },
    { uid },
  ]);
});

it('tells only people who look at workloads now, and may read this one', async () => {
  const { clock, look, heard } = start();
  expect(await heard()).toEqual([]);
  look('ada', MARKETING);
  look('grace');
  const both = ['user:default/ada', 'user:default/grace'];
  expect(await heard(MARKETING)).toEqual([[both, { uid }]]);
  expect(await heard('group:default/risk')).toEqual([
    [['user:default/grace'], { uid }],
  ]);
  await clock.advance(40_000);
  look('ada', MARKETING);
  await clock.advance(40_000);
  expect(await heard(MARKETING)).toEqual([[['user:default/ada'], { uid }]]);
});

it('signals the first change at once, and the last one after the interval', async () => {
  const { clock, store, publish, look } = start();
  look('ada');
  const countAfter = async (ms: number) => {
    await clock.advance(ms);
    return publish.mock.calls.length;
  };
  store.put(aWorkload());
  expect(await countAfter(0)).toBe(1);
  for (let change = 0; change < 29; change++) {
    store.put(aWorkload());
    expect(await countAfter(10)).toBe(1);
  }
  expect(await countAfter(10)).toBe(2);
  store.put(aWorkload());
  expect(await countAfter(299)).toBe(2);
  expect(await countAfter(1_000)).toBe(3);
  store.put(aWorkload());
  expect(await countAfter(0)).toBe(4);
});

it('signals a new phase without waiting for the interval', async () => {
  const { clock, store, publish, look } = start();
  look('ada');
  for (const phase of [
    'Suspended',
    'Suspended',
    'Running',
    'Running',
  ] as const) {
    store.put({ ...aWorkload(), status: { phase } });
    await clock.advance(10);
  }
  expect(publish).toHaveBeenCalledTimes(2);
  await clock.advance(1_000);
  expect(publish).toHaveBeenCalledTimes(3);
});

it('tells all pages once more than 100 people look', async () => {
  const { look, heard } = start();
  for (let i = 0; i < 101; i++) look(`person-${i}`);
  expect(await heard()).toEqual([['broadcast', { uid }]]);
});

it('survives a workload that it can not judge', async () => {
  const { audience, look, heard } = start();
  look('ada');
  const judge = jest.spyOn(audience, 'listReaders').mockImplementation(() => {
    throw new Error('a broken rule');
  });
  expect(await heard()).toEqual([]);
  judge.mockRestore();
  expect(await heard()).toEqual([[['user:default/ada'], { uid }]]);
});

it('tells the page of an archived workload about a new one with its name, while that page is open', async () => {
  const { audience, clock, store, look, heard } = start();
  const { namespace, name } = aWorkload().metadata;
  look('ada');
  audience.addArchived({ cluster: store.name, namespace, name }, 'old');
  const heardUids = async () => (await heard()).map(([, each]) => each.uid);
  expect(await heardUids()).toEqual([uid, 'old']);
  await clock.advance(60_000);
  look('ada');
  expect(await heardUids()).toEqual([uid]);
});

it('tells everybody that the emergency stops have changed', () => {
  const { stops, publish } = start();
  stops.onChange.mock.calls[0][0]();
  expect(publish.mock.calls).toMatchObject([
    [
      {
        recipients: { type: 'broadcast' },
        message: { uid: 'emergency-stops' },
      },
    ],
  ]);
});
