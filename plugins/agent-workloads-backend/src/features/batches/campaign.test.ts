import { TestDatabases } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import {
  MERGED,
  OPEN,
  startGitServer,
} from '../pullRequests/__testUtils__/startGitServer';
import { discoverPullRequests } from '../pullRequests/discoverPullRequests';
import { pollPullRequests } from '../pullRequests/pollPullRequests';
import { PullRequestStore } from '../pullRequests/PullRequestStore';
import { RequestBudget } from '../pullRequests/RequestBudget';
import {
  listRefs,
  PULL_REQUEST,
  startBatches,
} from './__testUtils__/startBatches';

const databases = TestDatabases.create({ ids: ['SQLITE_3'] });

let portal: Awaited<ReturnType<typeof startBatches>>;
let git: Awaited<ReturnType<typeof startGitServer>>;
beforeEach(async () => {
  portal = await startBatches(await databases.init('SQLITE_3'));
  git = await startGitServer(portal.clock);
});
afterEach(() => Promise.all([git.stop(), portal.stop()]));

const read = async (path: string, by?: string) =>
  (await portal.call('get', path, by).expect(200)).body;

async function approveAndTrack(targets: string[]) {
  const { services, db, clock } = portal;
  await portal.finish(targets, 'change');
  for (const ref of targets) await portal.decide(ref);
  const store = new PullRequestStore(services);
  await discoverPullRequests(services, store, new AbortController().signal);
  await pollPullRequests({
    store,
    clock,
    servers: git.as('github'),
    budget: new RequestBudget(db),
  });
}

async function run(id: string, targets: string[], by?: string) {
  await portal
    .call('post', `/batches/${id}/targets/run`, by)
    .send({ targets })
    .expect(200);
  await portal.settle();
  return (await portal.get(id)).targets;
}

async function deleteWorkloads() {
  for (const { metadata } of portal.store.workloads.list())
    portal.store.remove('AgentWorkload', metadata);
  await portal.settle();
  for (const { metadata } of portal.store.workflows.list())
    portal.store.vanish('Workflow', metadata);
  await portal.settle();
}

it('runs only the conflicting pull request again, and keeps every link', async () => {
  const targets = listRefs(3);
  git.replies.set('/c0/', { body: { ...OPEN, mergeable: false } });
  git.replies.set('/c1/', { body: MERGED });
  git.replies.set('/c2/', { body: { ...OPEN, state: 'closed' } });
  const { id } = await portal.create({ targets });
  await approveAndTrack(targets);
  await portal.finish(targets, 'nothing');
  const rows = await run(id, targets);
  expect(rows).toMatchObject([
    {
      state: 'NothingToChange',
      pullRequest: { state: 'conflicting', url: PULL_REQUEST },
    },
    { canRun: false, message: expect.stringMatching(/was merged$/) },
    { canRun: false, message: expect.stringMatching(/was closed$/) },
  ]);
  expect((await read('/insights')).total.merged).toBe(1);
  expect((await read('/pull-requests?target=C1')).items).toMatchObject([
    { state: 'merged', objective: 'Upgrade Node' },
  ]);

  await deleteWorkloads();
  await portal.history.prune(new Date('2030-01-01'));
  expect((await portal.get(id)).targets).toMatchObject(
    rows.map(({ pullRequest }) => ({ pullRequest })),
  );
  portal.decisions['agentworkload.artifact.read'] = {
    result: AuthorizeResult.DENY,
  };
  await portal.forget();
  expect(JSON.stringify(await portal.get(id))).not.toContain('/pulls/');
});

it.each([false, true])(
  'lets a colleague resume a stopped batch, five at a time (workloads deleted: %p)',
  async isDeleted => {
    const targets = listRefs(7);
    const launch = { ...portal.launch, owner: 'group:default/market-research' };
    const { id } = await portal.create({ targets, launch });
    await portal.call('post', `/batches/${id}/stop`, 'linus').expect(200);
    await portal.settle();
    if (isDeleted) await deleteWorkloads();
    await run(id, targets, 'linus');
    const rows = await run(id, targets, 'linus');
    expect(rows.map(({ state }) => state).sort()).toEqual([
      ...Array(2).fill('Queued'),
      ...Array(5).fill('Running'),
    ]);
    await portal.finish(targets, 'change');
    expect((await read('/workloads')).items).toMatchObject(
      Array(7).fill({ requester: 'user:default/linus', state: 'Suspended' }),
    );
  },
);

it('asks again after a gate has expired, but not after a rejection', async () => {
  const targets = listRefs(2);
  const launch = { ...portal.launch, timeouts: { suspendGate: 60 } };
  const { id } = await portal.create({ targets, launch });
  await portal.finish(targets, 'change');
  await portal.decide(targets[1], 'reject');
  await portal.clock.advance(120_000);
  await portal.settle();
  expect(await portal.getStates(id)).toEqual(['Expired', 'Rejected']);
  expect(await run(id, targets)).toMatchObject([
    { state: 'Waiting' },
    { state: 'Rejected' },
  ]);
});

it('counts the merge of a corrected copy for the original too', async () => {
  const targets = listRefs(1);
  const { id } = await portal.create({ targets });
  await portal.finish(targets, 'crash');
  await deleteWorkloads();
  portal.outcomes.clear();
  const copy = await portal.create({ targets, copiedFrom: id }, 'the-copy');
  expect(await run(id, targets)).toMatchObject([
    { state: 'Failed', continuedIn: copy.id, canRun: false },
  ]);
  git.replies.set('/', { body: MERGED });
  await approveAndTrack(targets);
  expect((await portal.get(id)).targets[0]?.pullRequest?.state).toBe('merged');
});

it('keeps the component when a workload runs again with other parameters', async () => {
  const { targets } = await portal.create({ targets: listRefs(1) });
  await portal.finish(listRefs(1), 'crash');
  const path = `/workloads/embedded/demo/${targets[0]?.workload}`;
  const { specDigest } = (await read(path)).controls;
  await portal
    .call('post', `${path}/run-again`)
    .send({ attempt: 1, specDigest, changes: { parameters: {} } })
    .expect(200);
  await portal.settle();
  expect(await read(path)).toMatchObject({
    attempt: 2,
    target: 'component:default/c0',
  });
});

it('reminds each owner once an hour, whoever asks', async () => {
  const { id } = await portal.create({ targets: listRefs(3) });
  await portal.finish(listRefs(3), 'change');
  portal.notifications.send.mockClear();
  for (const by of ['ada', 'linus'])
    await portal.call('post', `/batches/${id}/gates/reminders`, by).expect(200);
  expect(portal.notifications.send.mock.calls).toMatchObject([
    [
      {
        recipients: { entityRef: ['user:default/grace', 'user:default/linus'] },
      },
    ],
  ]);
});

it("lists others' batches only on request, and with the permission", async () => {
  await portal.create({ targets: listRefs(1) });
  expect((await read('/batches', 'linus')).items).toEqual([]);
  expect((await read('/batches?all=true', 'linus')).items).toHaveLength(1);
  portal.decisions['agentworkload.read'] = { result: AuthorizeResult.DENY };
  await portal.forget();
  expect((await read('/batches?all=true', 'linus')).items).toEqual([]);
});

it.each(['archived=false', 'archived=true', 'sort=name'])(
  'lists a batch as one row on request, with %s',
  async query => {
    const targets = listRefs(5);
    await portal.create({ targets: targets.slice(0, 3) });
    await portal.create({ targets: targets.slice(3) }, 'second-batch');
    await portal.finish(targets, 'crash');
    expect((await read(`/workloads?${query}`)).items).toHaveLength(5);
    const path = `/workloads?${query}&groupBatches=true&limit=1`;
    const first = await read(path);
    const second = await read(`${path}&cursor=${first.nextCursor}`);
    expect([second.total, second.nextCursor]).toEqual([5, undefined]);
    expect(
      [...first.batches, ...second.batches]
        .map(one => `${one.state} ${one.count}`)
        .sort(),
    ).toEqual(['Failed 2', 'Failed 3']);
  },
);
