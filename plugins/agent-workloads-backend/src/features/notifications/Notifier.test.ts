import { mockServices } from '@backstage/backend-test-utils';
import { anArchivedAttempt } from '../../core/wiring/__testUtils__/anArchivedAttempt';
import { NotificationSender } from '../../core/wiring/NotificationSender';
import {
  aGate,
  aWorkload,
  FakeClock,
  InMemoryClusterStore,
  NODE_IDS,
  TEST_PLACE,
} from '../../testUtils';
import {
  aCluster,
  KEY,
  launched,
  waitingCluster,
} from '../../testUtils/reconcilerHarness';
import { DOM, PROPOSAL, proposing } from '../../testUtils/proposing';
import { anOrg } from './__testUtils__/anOrg';
import { soon } from './__testUtils__/soon';
import { startNotifications } from './__testUtils__/startNotifications';
import { getReminderTime } from './gateNotifications';
import type { Notifier } from './Notifier';
import type { NotifierOptions } from './NotifierContext';
import { anArchive } from '../../testUtils/openTestDatabase';

const crowd = Array.from({ length: 500 }, (_, index) => `person-${index}`);
const org = anOrg({
  users: ['ada', 'grace', 'linus', ...crowd],
  groups: {
    risk: { members: ['ada', 'grace', 'linus', 'left'] },
    crowd: { members: crowd },
    empty: { members: ['left'] },
  },
});

let portal: Awaited<ReturnType<typeof startNotifications>>;
const running = new Set<Notifier>();
beforeEach(async () => {
  portal = await startNotifications({ entities: org });
});
afterEach(async () => {
  await Promise.all([...running].map(notifier => notifier.stop()));
  running.clear();
  await portal.stop();
});

type Cluster = Pick<
  Awaited<ReturnType<typeof waitingCluster>>,
  'store' | 'history' | 'clock'
>;

function notify(
  { store, history, clock }: Cluster,
  options: Partial<NotifierOptions> = {},
) {
  const notifier = portal.notifierOf(store, { history, clock, ...options });
  running.add(notifier);
  notifier.start();
  return notifier;
}

const titles = async (name: string) =>
  (await portal.seenBy(name)).map(({ payload }) => payload.title.split(':')[0]);

const sees = (name: string, ...expected: string[]) =>
  soon(async () => expect(await titles(name)).toEqual(expected));

it('asks the approvers, and tells only the requester how they decided', async () => {
  const cluster = await waitingCluster();
  notify(cluster);
  await sees('grace', 'ada asks');
  await sees('linus', 'ada asks');
  expect(await titles('ada')).toEqual([]);

  const [asked] = await portal.seenBy('grace');
  await portal.markRead('grace', [asked?.id ?? '']);
  await cluster.decide({ by: 'user:default/grace' });
  await cluster.settle();
  await sees('ada', 'Approved');

  cluster.argo('succeeded');
  await cluster.settle();
  await sees('ada', 'Completed');
  expect(await portal.seenBy('grace')).toEqual([
    { ...asked, read: expect.any(Number) },
  ]);
});

it.each([
  ['ada', {}],
  ['linus', { requester: undefined, owner: 'user:default/linus' }],
])('tells only %s of an invalid proposal', async (name, fields) => {
  const cluster = await proposing('{"confidence":90}');
  cluster.write('waiting', [[NODE_IDS.dom, 'proposal']], undefined, 'Stopped');
  await cluster.settle();
  const get = cluster.history.get.bind(cluster.history);
  cluster.history.get = key =>
    get(key).then(run => run && { ...run, ...fields });
  notify(cluster);
  await sees(name, 'Failed');
  const [told] = await portal.seenBy(name);
  expect(told?.payload.description).toMatch(
    /confidence: .*; actions is missing/,
  );
  expect(await titles('grace')).toEqual([]);
});

it.each([
  ['ada', launched()],
  ['linus', aWorkload({ spec: { owner: 'user:default/linus' } })],
])(
  'tells %s once of each missing Secret, also after a restart',
  async (name, workload) => {
    const cluster = aCluster();
    cluster.store.put(workload);
    await cluster.settle();
    async function block(secret: string) {
      const workflow = structuredClone(cluster.argo('scraping'));
      Object.assign(workflow.status?.nodes?.[NODE_IDS.scraper] ?? {}, {
        phase: 'Pending',
        message: `CreateContainerConfigError: secret "${secret}" not found`,
      });
      cluster.store.put(workflow);
      await cluster.settle();
    }
    const send = jest.spyOn(portal.notifications, 'send');
    const has = jest.spyOn(portal.log, 'has');
    const { clusterUid } = cluster.store;
    await block('tracker');
    const first = notify(cluster);
    await soon(async () =>
      expect(await portal.log.listForWorkload(clusterUid, KEY)).toHaveLength(1),
    );
    await first.stop();
    await portal.log.prune(clusterUid, new Date('2099-01-01'), () => false);
    has.mockClear();
    notify(cluster);
    await soon(async () => expect(has).toHaveBeenCalled());
    await block('model');
    await sees(name, 'A step can’t start', 'A step can’t start');
    expect(send.mock.calls.map(([{ payload }]) => payload.description)).toEqual(
      [
        expect.stringContaining('The Secret tracker does not exist'),
        expect.stringContaining('The Secret model does not exist'),
      ],
    );
  },
);

it('tells each approver once that Argo went on despite a rejection', async () => {
  const cluster = await waitingCluster();
  await cluster.decide({ by: 'user:default/grace', decision: 'reject' });
  cluster.argo('succeeded');
  await cluster.settle();
  notify(cluster);
  await sees('grace', 'Rejection had no effect');
  await sees('linus', 'Gate bypassed');
  expect(await titles('grace')).toHaveLength(1);
});

it.each([
  ['ada', {}],
  ['grace', { requester: undefined }],
])('tells only %s that a rollback failed', async (name, fields) => {
  const cluster = await waitingCluster();
  await cluster.decide({ by: 'user:default/grace', decision: 'reject' });
  await cluster.settle();
  const aFailure = (id: string, year: number, message: string) => ({
    id,
    name: id,
    displayName: id,
    type: 'Pod',
    phase: 'Failed' as const,
    finishedAt: `${year}-01-01T00:00:00Z`,
    message,
    children: [],
  });
  const nodes = [
    aFailure('earlier', 2000, 'exit code 1'),
    aFailure('rollback', 2099, 'exit code 1'),
    aFailure('stopped', 2099, 'workflow shutdown with strategy: Stop'),
  ];
  const get = cluster.history.get.bind(cluster.history);
  cluster.history.get = async key => {
    const run = await get(key);
    return (
      run?.trace && {
        ...run,
        ...fields,
        nodes,
        trace: { ...run.trace, isConnected: true },
      }
    );
  };
  const send = jest.spyOn(portal.notifications, 'send');
  notify(cluster);
  await soon(async () =>
    expect(send).toHaveBeenCalledWith({
      recipients: { type: 'entity', entityRef: [`user:default/${name}`] },
      payload: expect.objectContaining({
        description:
          'After the decision, rollback failed. Open the run for details.',
      }),
    }),
  );
});

it('reminds once of those who have not decided', async () => {
  const cluster = await waitingCluster(
    launched({
      spec: {
        approval: { approvers: ['group:default/risk'], requiredApprovals: 2 },
      },
    }),
  );
  notify(cluster);
  await sees('grace', 'ada asks');
  await sees('linus', 'ada asks');
  await cluster.decide({ by: 'user:default/grace' });
  await cluster.settle();
  const gate = cluster.gate();
  const reminderAt = Number(gate && getReminderTime(gate));
  await cluster.clock.advance(reminderAt - cluster.clock.now().getTime());
  await soon(async () => {
    // The notifier may set its timer only after the clock has jumped.
    await cluster.clock.advance(1);
    expect(await titles('linus')).toEqual(['Reminder']);
  });
  expect(await titles('grace')).toEqual(['ada asks']);
});

it('tells a person once that somebody counts on them', async () => {
  const cluster = await waitingCluster();
  const send = jest.fn(portal.notifications.send.bind(portal.notifications));
  const first = notify(cluster, {
    notifications: new NotificationSender({ send }),
  });
  await sees('linus', 'ada asks');
  await cluster.decide({
    by: 'user:default/grace',
    decision: 'claim',
    assignee: 'user:default/linus',
  });
  await sees('linus', 'grace assigned you', 'ada asks');
  expect(await titles('grace')).toEqual(['ada asks']);
  await first.stop();
  const second = notify(cluster, {
    notifications: new NotificationSender({ send }),
  });
  await cluster.clock.advance(1_000);
  await second.stop();
  expect(send).toHaveBeenCalledTimes(2);
});

it('tells an approver whose approval no longer counts', async () => {
  const cluster = await proposing(JSON.stringify(PROPOSAL), DOM, 1, {
    mode: 'PolicyThenManual',
  });
  notify(cluster);
  await sees('grace', 'ada asks');
  await cluster.decide({ actionVerdicts: 'ar' });
  await sees('grace', 'Review again', 'ada asks');
  expect(cluster.gate()?.resolution).toBeUndefined();
});

it('asks more people after the first deadline', async () => {
  const approval = {
    approvers: ['user:default/grace'],
    onTimeout: 'Escalate' as const,
    escalateTo: ['user:default/linus'],
  };
  const cluster = await waitingCluster(launched({ spec: { approval } }));
  notify(cluster);
  await sees('grace', 'ada asks');
  expect(await titles('linus')).toEqual([]);
  await cluster.expire();
  await sees('linus', 'ada asks');
});

it('says that a gate expired, and not that nobody can decide, if the portal was down at its deadline', async () => {
  const cluster = await waitingCluster();
  await cluster.skipToDeadline();
  const read = jest.spyOn(cluster.history, 'get');
  notify(cluster);
  // The notifier sees the gate before the reconciler ends it.
  await soon(async () => expect(read).toHaveBeenCalled());
  expect((await read.mock.results[0]?.value).status.gates).toMatchObject([
    { state: 'Waiting' },
  ]);
  await cluster.settle();
  await sees('ada', 'Expired');
  expect(await titles('grace')).toEqual([]);
});

it('tells the requester that no approver is left', async () => {
  const approval = { approvers: ['group:default/empty'] };
  const cluster = await waitingCluster(launched({ spec: { approval } }));
  notify(cluster);
  await sees('ada', 'No approver available');
  expect(await titles('grace')).toEqual([]);
});

it('repeats nothing after a restart, and forgets gates that are gone', async () => {
  const cluster = await waitingCluster();
  const send = jest.fn(portal.notifications.send.bind(portal.notifications));
  const first = notify(cluster, {
    notifications: new NotificationSender({ send }),
  });
  await sees('grace', 'ada asks');
  await first.stop();

  const second = notify(cluster, {
    notifications: new NotificationSender({ send }),
  });
  await cluster.clock.advance(1_000);
  await second.stop();
  expect(send).toHaveBeenCalledTimes(1);

  // Nobody leads while the workload is deleted.
  cluster.store.remove('AgentWorkload', KEY);
  await cluster.settle();
  expect(cluster.store.workloads.get(KEY)).toBeUndefined();
  const { clusterUid } = cluster.store;
  expect(await portal.log.listOpenWorkloads(clusterUid)).toEqual([KEY]);
  notify(cluster, { notifications: new NotificationSender({ send }) });
  await soon(async () =>
    expect(await portal.log.listOpenWorkloads(clusterUid)).toEqual([]),
  );
  expect(send).toHaveBeenCalledTimes(1);
});

const HOUR = 3_600_000;

it('prunes while it leads, and repeats nothing about a run that takes days', async () => {
  const cluster = await waitingCluster();
  const { store, clock } = cluster;
  const send = jest.spyOn(portal.notifications, 'send');
  const prune = jest.spyOn(portal.log, 'prune');
  const listSent = () => portal.log.listForWorkload(store.clusterUid, KEY);
  async function passThreeDays() {
    await clock.advance(72 * HOUR);
    prune.mockClear();
    await soon(async () => {
      await clock.advance(HOUR);
      expect(prune).toHaveBeenCalled();
    });
    await prune.mock.results[0]?.value;
  }
  await cluster.decide({ by: 'user:default/grace' });
  await cluster.settle();
  notify(cluster);
  await soon(async () => expect(await listSent()).not.toEqual([]));
  const sent = await listSent();
  await passThreeDays();
  expect(await listSent()).toEqual(expect.arrayContaining(sent));
  expect(send).toHaveBeenCalledTimes(1);

  cluster.argo('succeeded');
  await cluster.settle();
  // Moving the clock earlier would time out the notification.
  await soon(async () =>
    expect(await portal.log.listOpenWorkloads(store.clusterUid)).toEqual([]),
  );
  await passThreeDays();
  expect(await listSent()).toEqual([]);
  expect(send).toHaveBeenCalledTimes(2);
});

it('reads nothing for long-finished workloads, and nothing while a gate waits for its reminder', async () => {
  const cluster = await waitingCluster();
  const { store, clock } = cluster;
  const read = jest.spyOn(portal.log, 'listForWorkload');
  const put = jest.spyOn(portal.log, 'put');
  const status = { finishedAt: '2026-01-01T00:00:00Z' };
  store.put(aWorkload({ metadata: { name: 'listed', uid: 'a' }, status }));
  notify(cluster);
  store.put(aWorkload({ metadata: { name: 'late', uid: 'b' }, status }));
  await soon(async () => expect(put).toHaveBeenCalled());
  await put.mock.results[0]?.value;
  const gate = cluster.gate();
  const untilReminder =
    Number(gate && getReminderTime(gate)) - clock.now().getTime();
  expect(untilReminder).toBeGreaterThan(HOUR / 6);
  await clock.advance(untilReminder - 1);
  expect(read.mock.calls.map(([, ref]) => ref)).toEqual([KEY]);
});

it('forgets an open gate that is in neither the cluster nor the archive', async () => {
  const cluster = aCluster();
  const { clusterUid } = cluster.store;
  const sent = { scope: 's', workloadUid: 'gone', attempt: 1, content: 'c' };
  const people = ['user:default/grace'];
  await portal.log.put(clusterUid, KEY, { ...sent, people }, new Date(0));
  notify(cluster);
  await soon(async () =>
    expect(await portal.log.listOpenWorkloads(clusterUid)).toEqual([]),
  );
});

it('tries again while Backstage takes no notifications, and complains once @exhaustive', async () => {
  const cluster = await waitingCluster();
  const logger = mockServices.logger.mock();
  const send = jest.fn().mockRejectedValue(new Error('status 404'));
  notify(cluster, { logger, notifications: new NotificationSender({ send }) });
  await soon(async () => {
    await cluster.clock.advance(60_000);
    expect(send.mock.calls.length).toBeGreaterThan(3);
  });
  expect(logger.warn).toHaveBeenCalledTimes(1);
  expect(logger.warn.mock.calls[0]?.[0]).toContain(
    '@backstage/plugin-notifications-backend',
  );
  send.mockImplementation(options => portal.notifications.send(options));
  await soon(async () => {
    await cluster.clock.advance(60_000);
    expect(await titles('grace')).toEqual(['ada asks']);
  });
});

it('leaves people alone who turned a topic off', async () => {
  await portal.turnOff('grace', 'gate-waiting');
  const cluster = await waitingCluster();
  notify(cluster);
  await sees('linus', 'ada asks');
  expect(await titles('grace')).toEqual([]);
});

it('asks all 500 members of a group @exhaustive', async () => {
  const approval = { approvers: ['group:default/crowd'] };
  notify(await waitingCluster(launched({ spec: { approval } })));
  await sees(crowd.at(-1) ?? '', 'ada asks');
  await soon(async () => {
    const all = await Promise.all(crowd.map(titles));
    expect(all).toEqual(crowd.map(() => ['ada asks']));
  });
});

it('asks the right people about 200 gates that open together @exhaustive', async () => {
  const store = new InMemoryClusterStore();
  const history = anArchive();
  const clock = new FakeClock('2026-11-23T12:06:00Z');
  notify({ store, history, clock });
  const people = crowd.slice(0, 200);
  for (const name of people) {
    const workloadUid = `uid-of-${name}`;
    const gate = aGate({
      workflowUid: `run-of-${name}`,
      scope: { ...TEST_PLACE, workloadUid },
      terms: { approvers: [`user:default/${name}`] },
      policy: {
        verdict: 'review',
        engine: 'test',
        evaluatedAt: '2026-11-23T12:05:00Z',
        inputDigest: 'sha256:0',
      },
    });
    const status = { attempt: 1, gates: [gate] };
    const run = { ...anArchivedAttempt(store), workloadUid, name, status };
    await history.upsert({ ...run, phase: 'Suspended', ended: false });
    store.put(aWorkload({ metadata: { name, uid: workloadUid }, status }));
  }
  for (const name of people) {
    await sees(name, 'ada asks');
    const [seen] = await portal.seenBy(name);
    expect(seen?.payload.link).toContain(`/demo/${name}/gate`);
  }
});
