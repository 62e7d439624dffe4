import { NODE_IDS } from '../../testUtils';
import { PROPOSAL, proposing } from '../../testUtils/proposing';
import { runAgain } from '../../testUtils/reconcilerHarness';
import { anOrg } from './__testUtils__/anOrg';
import { soon } from './__testUtils__/soon';
import { startNotifications } from './__testUtils__/startNotifications';
import type { Notifier } from './Notifier';
import { listNotifiableResults } from './buildStepNotification';

type Cluster = Awaited<ReturnType<typeof proposing>>;

const NOTIFICATION = {
  title: '2 prices <b>changed</b>',
  text: 'Lamp: 49 EUR\nDesk: see https://shop.test',
};

let portal: Awaited<ReturnType<typeof startNotifications>>;
let notifiers: Notifier[];
beforeEach(async () => {
  notifiers = [];
  portal = await startNotifications({
    entities: anOrg({
      users: ['ada', 'grace', 'linus'],
      groups: { risk: { members: ['grace'] }, pricing: { members: ['linus'] } },
    }),
  });
});
afterEach(async () => {
  await Promise.all(notifiers.map(notifier => notifier.stop()));
  await portal.stop();
});

/** Starts a notifier, as a replica does that becomes the leader. */
function startNotifier(cluster: Cluster, owner?: string): Notifier {
  const { store, history, clock, artifacts } = cluster;
  const notifier = portal.notifierOf(store, {
    clock,
    history: {
      list: query => history.list(query),
      listAttemptBriefs: key => history.listAttemptBriefs(key),
      async get(key) {
        const run = await history.get(key);
        return run && { ...run, owner };
      },
    },
    artifactStores: { forNamespace: () => artifacts.store },
  });
  notifiers.push(notifier);
  notifier.start();
  return notifier;
}

async function approvedRun(): Promise<Cluster> {
  const cluster = await proposing(JSON.stringify(PROPOSAL));
  await cluster.decide();
  await cluster.settle();
  return cluster;
}

async function finish(
  cluster: Cluster,
  step: string = NODE_IDS.synthesis,
  notification: object = NOTIFICATION,
): Promise<void> {
  cluster.stored.result = JSON.stringify({ done: [], notification });
  cluster.write('succeeded', [
    [NODE_IDS.dom, 'proposal'],
    [step, 'result'],
  ]);
  await cluster.settle();
}

const messagesOf = async (name: string) =>
  (await portal.seenBy(name)).filter(
    ({ payload }) => payload.topic === 'run-message',
  );

const receives = (name: string) =>
  soon(async () => expect(await messagesOf(name)).toHaveLength(1));

/** Resolves when the log has no open entry left. */
const isIdle = ({ store }: Cluster) =>
  soon(async () =>
    expect(await portal.log.listOpenWorkloads(store.clusterUid)).toEqual([]),
  );

it('sends the notification of a step to the owner, as plain text', async () => {
  const cluster = await approvedRun();
  await finish(cluster);
  startNotifier(cluster, 'group:default/pricing');
  await receives('linus');
  const [message] = await messagesOf('linus');
  expect(message?.payload).toMatchObject({
    title: 'Compare the prices of two shops: 2 prices ‹b›changed‹/b›',
    description: expect.stringMatching(
      /^Lamp: 49 EUR · Desk: see https:\u2060\/\/shop\u2060\.test · Sent by the run competitors in demo,/,
    ),
    link: expect.stringContaining('/demo/competitors?attempt=1&uid='),
  });
  expect(await messagesOf('ada')).toEqual([]);
});

it('sends it to the requester without an owner, and neither reads nor sends it after a restart', async () => {
  const cluster = await approvedRun();
  await finish(cluster);
  const first = startNotifier(cluster);
  await receives('ada');
  await isIdle(cluster);
  await first.stop();
  const { reads } = cluster.stored;
  const send = jest.spyOn(portal.notifications, 'send');
  const get = jest.spyOn(cluster.history, 'get');
  const second = startNotifier(cluster);
  await soon(async () => expect(get).toHaveBeenCalled());
  await second.stop();
  expect(send).not.toHaveBeenCalled();
  expect(cluster.stored.reads).toBe(reads);
});

it('sends it after an outage of the bucket, even if the workload runs again meanwhile', async () => {
  const cluster = await approvedRun();
  await finish(cluster);
  const { store } = cluster.artifacts;
  const fail = jest.fn(() => Promise.reject(new Error('unavailable')));
  cluster.artifacts.store = { list: fail, read: fail };
  const first = startNotifier(cluster);
  await soon(async () => expect(fail).toHaveBeenCalled());
  await first.stop();
  cluster.artifacts.store = store;
  await runAgain(cluster);
  await cluster.settle();
  startNotifier(cluster);
  await receives('ada');
});

it('keeps the title within the limit of Backstage', async () => {
  const cluster = await approvedRun();
  await finish(cluster, NODE_IDS.synthesis, { title: 'a.'.repeat(100) });
  startNotifier(cluster);
  await receives('ada');
  expect((await messagesOf('ada'))[0]?.payload.title).toHaveLength(255);
});

describe('notifyingResults', () => {
  async function endedRun(step?: string) {
    const cluster = await approvedRun();
    await finish(cluster, step);
    const { clusterUid } = cluster.store;
    const key = { clusterUid, workloadUid: 'workload-uid-1', attempt: 1 };
    const run = await cluster.history.get(key);
    const [gate] = run?.status.gates ?? [];
    if (!run || !gate) throw new Error('The run was not archived');
    return { run, gate };
  }

  it('ignores a step before the gate', async () => {
    const { run, gate } = await endedRun(NODE_IDS.screenshot);
    expect(run.artifacts.map(({ artifact }) => artifact)).toContain('result');
    expect(listNotifiableResults(run, [gate])).toEqual([]);
  });

  it('needs an approved gate, and no gate that ended otherwise', async () => {
    const { run, gate } = await endedRun();
    const rejected = { ...gate, nodeId: 'second', state: 'Rejected' as const };
    expect(listNotifiableResults(run, [gate])).toHaveLength(1);
    expect(listNotifiableResults(run, [gate, rejected])).toEqual([]);
    expect(listNotifiableResults(run, [])).toEqual([]);
  });
});
