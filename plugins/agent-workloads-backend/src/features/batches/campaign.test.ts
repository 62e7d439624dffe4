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
import { BatchStore } from './BatchStore';
import { openTestDatabase } from '../../testUtils/openTestDatabase';

let portal: Awaited<ReturnType<typeof startBatches>>;
let git: Awaited<ReturnType<typeof startGitServer>>;
beforeEach(async () => {
  portal = await startBatches(openTestDatabase());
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

describe('a corrected batch', () => {
  const copy = (copiedFrom: string, targets: string[], key = 'the-copy') =>
    portal.create({ targets, copiedFrom }, key);
  async function readGate(id: string) {
    const [target] = (await portal.get(id)).targets;
    const path = `/workloads/embedded/demo/${target?.workload}`;
    return (await read(path, 'grace')).gateHistory[0];
  }
  async function createWaiting() {
    const { id } = await portal.create({ targets: ['c0'] });
    await portal.finish(listRefs(1), 'change');
    return id;
  }

  it('withdraws the waiting, running and queued runs that it launches, and no others', async () => {
    const { id } = await portal.create({ targets: listRefs(8) });
    await portal.finish(listRefs(1), 'change');
    const { targets: rows } = await portal.get(id);
    const targets = ['Waiting', 'Running', 'Queued'].flatMap(
      state => rows.find(row => row.state === state)?.entityRef ?? [],
    );
    expect(targets).toHaveLength(3);
    const listStopped = async () =>
      (await portal.get(id)).targets
        .filter(({ state }) => state === 'Stopped')
        .map(({ entityRef }) => entityRef);
    const launch = { ...portal.launch, parameters: { unknown: 'refused' } };
    await portal.create({ targets, launch, copiedFrom: id }, 'refused-copy');
    expect(await listStopped()).toEqual([]);
    const next = await portal.create(
      { targets, copiedFrom: id, tryFirst: true },
      'the-copy',
    );
    expect(await listStopped()).toEqual(targets.slice(0, 1));
    await portal.act(next.id, 'launch');
    expect(await listStopped()).toEqual([...targets].sort());
  });

  it('keeps the original from launching or retrying what was replaced', async () => {
    const targets = listRefs(3);
    const { id } = await portal.create({ targets, tryFirst: true });
    await portal.finish(listRefs(1), 'crash');
    portal.outcomes.clear();
    await copy(id, listRefs(2));
    await portal.act(id, 'launch');
    await portal.act(id, 'retry');
    expect(await portal.getStates(id)).toEqual([
      'Failed',
      'NotLaunched',
      'Running',
    ]);
  });

  it('leaves one request after a copy of a copy, and two simultaneous copies', async () => {
    const id = await createWaiting();
    const other = await copy(id, ['c1']);
    const nested = await copy(other.id, ['c0'], 'nested-copy');
    expect(await portal.getStates(id)).toEqual(['Stopped']);
    const twins = await Promise.all(
      ['first-twin', 'second-twin'].map(key =>
        portal.post({ targets: ['c0'], copiedFrom: id }, key),
      ),
    );
    await portal.settle();
    const states = await Promise.all(
      twins.map(({ body }) => portal.getStates(body.id)),
    );
    expect(states.flat().sort()).toEqual(['Stopped', 'Waiting']);
    expect(await portal.getStates(nested.id)).toEqual(['Stopped']);
    expect(await portal.getStates(other.id)).toEqual(['Running']);
  });

  it('keeps a replaced workload from running again', async () => {
    const id = await createWaiting();
    const next = await copy(id, ['c0']);
    const [target] = (await portal.get(id)).targets;
    const path = `/workloads/embedded/demo/${target?.workload}`;
    const { replacedByBatch, controls } = await read(path);
    const { body } = await portal
      .call('post', `${path}/run-again`)
      .send({ attempt: 1, specDigest: controls.specDigest })
      .expect(409);
    expect(replacedByBatch).toBe(next.id);
    expect(body.error.message).toContain(next.id);
    expect(controls.refusals.runAgain).toBe(body.error.message);

    const stored = portal.store.workloads.get({
      namespace: 'demo',
      name: target?.workload ?? '',
    });
    if (!stored) throw new Error('The workload is missing');
    portal.store.put({ ...stored, spec: { ...stored.spec, attempt: 2 } });
    await portal.settle();
    expect((await portal.get(id)).targets).toMatchObject([
      { state: 'Queued', message: expect.stringContaining(next.id) },
    ]);
  });

  it('says that the pull request keeps the earlier diff if it changes nothing', async () => {
    const id = await createWaiting();
    await approveAndTrack(listRefs(1));
    await portal.finish(listRefs(1), 'nothing');
    const next = await copy(id, ['c0']);
    expect((await portal.get(next.id)).targets).toMatchObject([
      {
        state: 'NothingToChange',
        message: expect.stringContaining('still has the earlier diff'),
      },
    ]);
  });

  it("doesn't show the previous commit's state right after a push", async () => {
    git.replies.set('/', { body: { ...OPEN, mergeable_state: 'clean' } });
    const id = await createWaiting();
    await approveAndTrack(listRefs(1));
    await deleteWorkloads();
    await portal.clock.advance(120_000);
    const next = await copy(id, ['c0']);
    const readPullRequest = async () =>
      (await portal.get(next.id)).targets[0]?.pullRequest;
    const before = await readPullRequest();
    expect(before).toMatchObject({ state: 'open', ci: 'notFailing' });
    await portal.decide(listRefs(1)[0]);
    expect(await readPullRequest()).toEqual({
      url: PULL_REQUEST,
      number: 1,
      state: 'unknown',
      openedAt: before?.openedAt,
      problem: "It hasn't been checked yet",
    });
    await approveAndTrack([]);
    expect(await readPullRequest()).toMatchObject({ state: 'open' });
  });

  it("shows the original's pull request, even if that was tracked only after the copy", async () => {
    const id = await createWaiting();
    await portal.decide(listRefs(1)[0]);
    await portal.finish(listRefs(1), 'nothing');
    const next = await copy(id, ['c0']);
    await approveAndTrack([]);
    expect((await portal.get(next.id)).targets).toMatchObject([
      {
        pullRequest: { url: PULL_REQUEST },
        message: expect.stringContaining('still has the earlier diff'),
      },
    ]);
  });

  it('counts a shared pull request only for those who approved its current diff', async () => {
    const targets = listRefs(2);
    targets.forEach(ref => portal.sharedPatches.set(ref, 'a'.repeat(64)));
    const { id } = await portal.create({ targets });
    await approveAndTrack(targets);
    expect((await read('/pull-requests?target=c1')).items).toHaveLength(1);
    await deleteWorkloads();
    await portal.clock.advance(120_000);
    targets.forEach(ref => portal.sharedPatches.set(ref, 'b'.repeat(64)));
    const next = await portal.create(
      { targets, copiedFrom: id, tryFirst: true },
      'the-copy',
    );
    git.replies.set('/', { body: MERGED });
    await approveAndTrack(targets.slice(0, 1));
    for (const batch of [id, next.id]) {
      const [first, second] = (await portal.get(batch)).targets;
      expect(first?.pullRequest?.state).toBe('merged');
      expect(second).toMatchObject({ hasUnapprovedDiff: true, canRun: true });
      expect(second?.pullRequest ?? second?.url).toBeUndefined();
    }
    expect((await read('/pull-requests?target=c1')).items).toEqual([]);

    await portal.act(next.id, 'launch');
    await approveAndTrack(targets.slice(1));
    for (const batch of [id, next.id])
      expect((await portal.get(batch)).targets[1]?.pullRequest?.state).toBe(
        'merged',
      );
  });

  it('marks the gate of a run that the caller may not stop', async () => {
    const id = await createWaiting();
    portal.decisions['agentworkload.stop'] = { result: AuthorizeResult.DENY };
    await portal.forget();
    const next = await copy(id, ['c0']);
    expect(await readGate(id)).toMatchObject({
      state: 'Waiting',
      replacedByBatch: next.id,
    });
    expect(await readGate(next.id)).not.toHaveProperty('replacedByBatch');
    const [target] = (await portal.get(id)).targets;
    const { nodeId, evidenceDigest } = await readGate(id);
    const { body } = await portal
      .call(
        'post',
        `/workloads/embedded/demo/${target?.workload}/gates/${nodeId}/decisions`,
        'grace',
      )
      .set('Idempotency-Key', 'send-it-back')
      .send({ decision: 'sendBack', evidenceDigest, comment: 'Try again' })
      .expect(409);
    expect(body.error.message).toContain(next.id);
  });

  it('marks the gate after a crash, and withdraws it when the request is repeated', async () => {
    const id = await createWaiting();
    const update = jest
      .spyOn(BatchStore.prototype, 'update')
      .mockImplementation(async batch => {
        if (portal.store.workloads.list().length === 1) return batch;
        throw new Error('Crashed after the launch');
      });
    await portal.post({ targets: ['c0'], copiedFrom: id }, 'the-copy');
    update.mockRestore();
    await portal.settle();
    const gate = await readGate(id);
    const next = await copy(id, ['c0']);
    expect(gate.replacedByBatch).toBe(next.id);
    expect(await portal.getStates(id)).toEqual(['Stopped']);
    expect(await portal.getStates(next.id)).toEqual(['Waiting']);
  });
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

describe('the author of a batch', () => {
  const [first = '', target = ''] = listRefs(2);
  const getPath = () =>
    `/workloads/embedded/demo/${portal.findWorkload(target).metadata.name}`;

  async function createAs(user: string, body: object) {
    const response = await portal
      .call('post', '/batches', user)
      .send({ launch: portal.launch, ...body })
      .expect(201);
    await portal.settle();
    return response.body;
  }
  const createAsLinus = () =>
    createAs('linus', { targets: [first, target], tryFirst: true });

  async function approveAsLinus() {
    const { attempt, gates } = portal.findWorkload(target).status ?? {};
    const { status, body } = await portal
      .call('post', `${portal.getGatePath(target)}/decisions`, 'linus')
      .set('Idempotency-Key', 'own-change')
      .send({
        decision: 'approve',
        evidenceDigest: gates?.[0]?.evidenceDigest,
      });
    return [attempt, status, body.error?.message];
  }
  const refusal = (attempt: number) => [
    attempt,
    403,
    expect.stringContaining('created its batch'),
  ];

  it('cannot approve what a colleague launches, sends back or runs again', async () => {
    const { id } = await createAsLinus();
    await portal.act(id, 'launch');
    await portal.finish([target], 'change');
    expect(await approveAsLinus()).toEqual(refusal(1));
    expect(
      (await read(getPath(), 'linus')).gateHistory[0].viewer,
    ).toMatchObject({ mayDecide: false, code: 'self-approval' });
    await portal.call('post', `/batches/${id}/gates/reminders`).expect(200);
    const recipients = portal.notifications.send.mock.calls.map(
      ([sent]) => sent.recipients,
    );
    expect(JSON.stringify(recipients)).toContain('grace');
    expect(JSON.stringify(recipients)).not.toContain('linus');

    await portal.decide(target, 'sendBack');
    expect(await approveAsLinus()).toEqual(refusal(2));

    await portal.decide(target, 'reject');
    const { specDigest } = (await read(getPath())).controls;
    await portal
      .call('post', `${getPath()}/run-again`)
      .send({ attempt: 2, specDigest })
      .expect(200);
    await portal.settle();
    expect(await approveAsLinus()).toEqual(refusal(3));
    await portal.decide(target);
  });

  it("cannot approve a colleague's retry, also of a workload from 0.3.0", async () => {
    const { id } = await createAs('linus', { targets: [target] });
    await portal.finish([target], 'crash');
    const stored = structuredClone(portal.findWorkload(target));
    delete stored.metadata.annotations?.['agent-workloads.io/authors'];
    portal.store.put(stored);
    portal.outcomes.set(target, 'change');
    await portal.act(id, 'retry');
    expect(await approveAsLinus()).toEqual(refusal(2));
  });

  it('cannot approve a copy of a copy, even if the database loses the batches', async () => {
    const { id } = await createAsLinus();
    const copy = await createAs('ada', { targets: ['c2'], copiedFrom: id });
    await createAs('ada', { targets: [target], copiedFrom: copy.id });
    await portal.finish([target], 'change');
    await portal.db('batches').delete();
    expect(await approveAsLinus()).toEqual(refusal(1));
  });

  it('does not count as an owner who could approve', async () => {
    const { id } = await createAsLinus();
    expect((await run(id, [target], 'grace'))[1]).toMatchObject({
      state: 'Refused',
      message: expect.stringContaining('user:default/linus wrote this change'),
    });
  });
});

it('runs a pull request again that is behind its base branch', async () => {
  const targets = listRefs(1);
  git.replies.set('/pulls/', { body: { ...OPEN, mergeable_state: 'behind' } });
  const { id } = await portal.create({ targets });
  await approveAndTrack(targets);
  await portal.finish(targets, 'nothing');
  expect(await run(id, targets)).toMatchObject([
    { state: 'NothingToChange', pullRequest: { isBehind: true } },
  ]);
});
