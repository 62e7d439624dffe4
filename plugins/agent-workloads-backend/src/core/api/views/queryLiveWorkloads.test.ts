import { setImmediate as immediately } from 'node:timers/promises';
import {
  aDecision,
  aGate,
  aWorkload,
  InMemoryClusterStore,
  TEST_SEALER,
} from '../../../testUtils';
import { allowing, anAdministrator } from '../../../testUtils/anAdministrator';
import { queryLiveWorkloads } from './queryLiveWorkloads';
import { LiveWorkloads } from '../read/LiveWorkloads';
import { anArchive } from '../../../testUtils/openTestDatabase';

const NOW = new Date('2026-11-23T12:10:00Z');

/** Puts workloads that wait for the group risk. */
function waiting(count: number) {
  const store = new InMemoryClusterStore();
  const put = (i: number, change: Parameters<typeof aGate>[0] = {}) => {
    const uid = `uid-${i}`;
    const { clusterUid } = store;
    const scope = { clusterUid, namespace: 'demo', workloadUid: uid };
    const creationTimestamp = new Date(NOW.getTime() - i * 60_000);
    store.put(
      aWorkload({
        metadata: {
          name: `run-${i}`,
          uid,
          creationTimestamp: creationTimestamp.toISOString(),
        },
        status: { phase: 'Suspended', gates: [aGate({ scope, ...change })] },
      }),
    );
    return scope;
  };
  for (let i = 0; i < count; i++) put(i);
  const liveWorkloads = new LiveWorkloads({
    clusters: new Map([[store.name, store]]),
    sealer: TEST_SEALER,
    history: anArchive(),
  });
  return { store, liveWorkloads, put };
}

function aViewer(now = NOW) {
  const all = allowing(jest.fn(() => true));
  const person = {
    userEntityRef: 'user:default/grace',
    ownershipEntityRefs: ['group:default/risk'],
  };
  const caller = {
    person,
    roles: anAdministrator(person),
    readable: all,
    decidable: all,
  };
  return { caller, now, getTitle: () => undefined };
}

it('looks only at what changed, and asks once about workloads that are alike', () => {
  const { store, liveWorkloads, put } = waiting(1_000);
  liveWorkloads.list.read(NOW);
  const reads = jest.spyOn(store.workloads, 'get');
  const lists = jest.spyOn(store.workloads, 'list');
  const viewer = aViewer();
  const { items, total, counts } = queryLiveWorkloads(
    liveWorkloads.list,
    { limit: 3 },
    viewer,
  );
  expect(items.map(({ resource }) => resource.name)).toEqual([
    'run-0',
    'run-1',
    'run-2',
  ]);
  expect({ total, waitingForMe: counts.waitingForMe }).toEqual({
    total: 1_000,
    waitingForMe: 1_000,
  });
  expect(viewer.caller.readable.includes.mock.calls.length).toBeLessThan(5);
  expect(reads).not.toHaveBeenCalled();
  put(7);
  expect(liveWorkloads.list.read(NOW).newestFirst).toHaveLength(1_000);
  expect(reads).toHaveBeenCalledTimes(1);
  expect(lists).not.toHaveBeenCalled();
});

it('checks the seals of many new workloads one by one, before somebody opens a list', async () => {
  const { store } = waiting(200);
  const reads = jest.spyOn(store.workloads, 'get');
  for (let turn = 0; turn < 10; turn++) {
    const before = reads.mock.calls.length;
    await immediately();
    expect(reads.mock.calls.length - before).toBeLessThan(3);
  }
  expect(reads.mock.calls.length).toBeGreaterThan(5);
});

it('counts gates that differ from the others on their own', () => {
  const { liveWorkloads, put } = waiting(4);
  const scope = put(1);
  put(1, { decisions: [aDecision(aGate({ scope }), { scope })] });
  put(2, { terms: { approvers: ['group:default/legal'] } });
  put(3, { deadline: '2026-11-23T12:08:00Z' });
  const counted = (now?: Date) =>
    queryLiveWorkloads(liveWorkloads.list, {}, aViewer(now)).counts
      .waitingForMe;
  expect(counted(new Date('2026-11-23T12:07:00Z'))).toBe(2);
  expect(counted()).toBe(1);
  expect(counted(new Date('2026-11-23T12:36:00Z'))).toBe(0);
});

it("folds a CronWorkflow's runs by namespace, without those at a gate and those that the caller may not read", () => {
  const { store, liveWorkloads } = waiting(0);
  const { spec } = aWorkload();
  const put = (
    name: string,
    phase: 'Failed' | 'Suspended',
    namespace = 'demo',
    owner = 'group:default/shop',
  ) =>
    store.put({
      ...aWorkload({
        metadata: {
          name,
          namespace,
          uid: name,
          labels: { 'workflows.argoproj.io/cron-workflow': 'poll' },
        },
        status: { phase },
      }),
      spec: {
        ...spec,
        owner,
        orchestration: {
          ...spec.orchestration,
          workflowRef: { name, uid: name },
        },
      },
    });
  put('a-hidden', 'Failed', 'demo', 'group:default/bank');
  put('b', 'Failed');
  put('c', 'Failed');
  put('d-at-gate', 'Suspended');
  put('e-elsewhere', 'Failed', 'other');
  const viewer = aViewer();
  const readable = allowing(({ owner }) => owner === 'group:default/shop');
  const { items, total, cronRuns } = queryLiveWorkloads(
    liveWorkloads.list,
    { groupCronWorkflows: true },
    { ...viewer, caller: { ...viewer.caller, readable } },
  );
  expect(items.map(({ uid }) => [uid, cronRuns?.get(uid)?.failures])).toEqual([
    ['b', 2],
    ['d-at-gate', undefined],
    ['e-elsewhere', 1],
  ]);
  expect(total).toBe(4);
});
