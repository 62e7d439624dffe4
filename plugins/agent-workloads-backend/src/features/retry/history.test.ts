import { findLastingCause } from '../../core/domain/argo/pods/findLastingCause';
import {
  RISK,
  START_RULE,
  startJob,
  stopBackends,
} from './__testUtils__/startJob';

jest.setTimeout(60_000);
afterEach(stopBackends);

type Job = Awaited<ReturnType<Awaited<ReturnType<typeof startJob>>['launch']>>;

const GATED = ['build', 'approve', 'deploy'];
const VERSIONED = {
  arguments: {
    parameters: ['env', 'version', 'token'].map(name => ({ name, value: '' })),
  },
};

async function retry(job: Job, attempt: number, by?: string) {
  await job.post('/retry', { attempt }, by).expect(200);
  await job.settle();
  await job.argo(() => {});
}

async function deploy(job: Job, phase: 'Succeeded' | 'Failed') {
  await job.run({ build: 'Succeeded', approve: 'Running' });
  await job.decide('approve');
  await job.run({ deploy: phase });
}

it("keeps whoever chose the values from approving, also after colleagues' retries", async () => {
  const job = await startJob({ tasks: GATED, launcher: 'grace' });
  await job.run({ build: 'Failed' });
  expect((await job.get('/retry', 'linus').expect(200)).body.warnings).toEqual([
    expect.stringMatching(/^A later gate may never be approved.*grace/),
  ]);
  await retry(job, 1, 'linus');
  await job.run({ build: 'Failed' });
  await retry(job, 2);
  await job.run({ build: 'Succeeded', approve: 'Running' });
  expect((await job.get('', 'grace')).body.gates).toMatchObject([
    { waitingForMe: false },
  ]);
  expect(await job.decide('approve', 'grace')).toBe(403);
  expect(await job.decide('approve', 'linus')).toBe(201);
  const [record] = await job.history.listAttempts({
    clusterUid: job.store.clusterUid,
    workloadUid: (await job.get()).body.uid,
  });
  expect(record?.authors).toEqual(['user:default/grace']);
});

it('still needs two approvers for values that somebody unknown chose', async () => {
  const job = await startJob({
    tasks: GATED,
    launcher: '',
    connection: { unknownRequester: 'twoApprovers' },
  });
  await job.run({ build: 'Failed' });
  await retry(job, 1);
  await job.run({ build: 'Succeeded', approve: 'Running' });
  expect(await job.decide('approve')).toBe(201);
  expect(job.waiting()?.terms).toMatchObject({
    requester: 'user:default/ada',
    requiredApprovals: 2,
  });
});

it('names the newer production run at the gates of later attempts, however many staging runs followed', async () => {
  const api = await startJob({ tasks: GATED, spec: VERSIONED });
  const old = await api.launch('old', { env: 'production', version: '1' });
  await deploy(old, 'Failed');
  const newer = { env: 'production', version: '2', token: 'other' };
  await deploy(await api.launch('newer', newer), 'Succeeded');
  for (const name of ['a', 'b', 'c'])
    await deploy(
      await api.launch(name, { env: 'staging', version: '1' }),
      'Succeeded',
    );
  await retry(old, 1);
  const read = async () =>
    (await old.get('/attempts/2/gates/start_2').expect(200)).body.context;
  const { newerRuns, newerRunsGap } = await read();
  expect(newerRuns).toContainEqual(
    expect.objectContaining({
      name: 'newer',
      state: 'Approved',
      gateTitle: 'approve',
      differences: expect.arrayContaining([
        { name: 'version', value: '2', ownValue: '1' },
      ]),
    }),
  );
  expect(newerRunsGap).toBe('OutsideRuns');

  const get = api.history.get.bind(api.history);
  jest.spyOn(api.history, 'get').mockImplementation(async key => {
    const record = await get(key);
    return record?.name === 'newer' ? undefined : record;
  });
  expect((await read()).newerRunsGap).toBe('Limit');
  jest.mocked(api.history.get).mockRestore();

  await old.decide('reject');
  await api.clock.advance(5000);
  const { specDigest } = (await old.get()).body.controls;
  await old.post('/run-again', { attempt: 2, specDigest }).expect(200);
  await old.settle();
  await old.run({ build: 'Succeeded', approve: 'Running' });
  const { nodeId } = old.status().gates?.at(-1) ?? {};
  const again = await old.get(`/attempts/3/gates/${nodeId}`).expect(200);
  const names = again.body.context.newerRuns.map(
    (run: { name: string }) => run.name,
  );
  expect(names).toContain('newer');
  expect(names).not.toContain('old');
});

it('dates both runs by their first attempt with these values, and says if their order is unknown', async () => {
  const api = await startJob({
    connection: { approvalRules: [START_RULE] },
    spec: VERSIONED,
  });
  const launch = (name: string) =>
    api.launch(name, { env: 'production', version: name }, false);
  const readOrders = async (job: Job, attempt: number) => {
    const { nodeId } = job.status().gates?.at(-1) ?? {};
    const { body } = await job.get(`/attempts/${attempt}/gates/${nodeId}`);
    const runs: Array<{ name: string; order?: string }> =
      body.context.newerRuns;
    return Object.fromEntries(
      runs.map(({ name, order = 'Newer' }) => [name, order]),
    );
  };
  const first = await launch('first');
  await api.clock.advance(5000);
  const second = await launch('second');
  const twin = await launch('twin');
  for (const job of [first, second, twin]) await job.argo(() => {});
  expect(await readOrders(twin, 1)).toEqual({ second: 'SameSecond' });

  await twin.decide('reject');
  for (const job of [first, second]) {
    await job.decide('reject');
    await api.clock.advance(5000);
    const { specDigest } = (await job.get()).body.controls;
    await job.post('/run-again', { attempt: 1, specDigest }).expect(200);
    await job.settle();
    await job.argo(() => {});
  }
  expect(await readOrders(first, 2)).toEqual({ second: 'Newer' });
  expect(await readOrders(second, 2)).toEqual({ first: 'Older' });
});

it('says at the next gate who rejected an attempt and what has changed, even after a stop in between', async () => {
  const api = await startJob({
    connection: { approvalRules: [START_RULE] },
    spec: VERSIONED,
  });
  const values = { env: 'production', version: '1', token: 'first-secret' };
  const job = await api.launch('again', values);
  await job.decide('reject');
  const runAgain = async (attempt: number, parameters: object) => {
    const { specDigest } = (await job.get()).body.controls;
    const changes = { parameters: { ...values, ...parameters } };
    await job.post('/run-again', { attempt, specDigest, changes }).expect(200);
    await job.settle();
    await job.argo(() => {});
  };
  await runAgain(1, {});
  await job.post('/stop', { attempt: 2, strategy: 'Stop' }).expect(200);
  await job.settle();
  await runAgain(2, { version: '2', token: 'second-secret' });

  const { body } = await job.get('/attempts/3/gates/start_3').expect(200);
  expect(body.previousAttempts).toMatchObject([
    { attempt: 2, state: 'Stopped' },
    {
      attempt: 1,
      state: 'Rejected',
      rejectedBy: 'user:default/grace',
      comment: 'Checked',
      changes: [
        { name: 'version', value: '2', previousValue: '1' },
        { name: 'token', value: '***', previousValue: '***' },
      ],
    },
  ]);
  const previews = await api
    .call('get', '/gates/previews?workloads=embedded/demo/again')
    .expect(200);
  expect(previews.body.items[0].dossiers[0].previousAttempts[1]).toEqual({
    attempt: 1,
    state: 'Rejected',
    rejectedBy: 'user:default/grace',
    finishedAt: expect.any(String),
  });
});

it('waits at a start gate for a rule that was added after the failure', async () => {
  const job = await startJob();
  await job.run({ build: 'Failed' });
  job.connect({ approvalRules: [START_RULE] });
  await retry(job, 1);
  expect(job.waiting()?.terms.rules).toMatchObject([{ approvers: [RISK] }]);
  expect(job.workflow().spec.suspend).toBe(true);
});

it("retries after a user's Stop, once Argo can't kill the new pod any more", async () => {
  const job = await startJob();
  await job.run({ build: 'Succeeded', deploy: 'Running' });
  await job.post('/stop', { attempt: 1, strategy: 'Stop' }).expect(200);
  await job.run({ deploy: 'Failed' });
  await job.argo(({ status }) => {
    const message = 'workflow shutdown with strategy:  Stop';
    Object.assign(status.nodes?.['job-1-deploy'] ?? {}, { message });
    Object.assign(status.storedWorkflowTemplateSpec ?? {}, {
      shutdown: 'Stop',
    });
    status.finishedAt = job.clock.now().toISOString().replace(/\.\d+/, '');
  });
  await job.post('/retry', { attempt: 1 }).expect(200);
  await job.settle();
  expect(job.status().message).toMatch(/^The retry starts at /);
  await job.clock.advance(33_000);
  await job.settle();
  const { spec, status } = job.workflow();
  expect([spec.suspend, spec.shutdown]).toEqual([undefined, undefined]);
  expect(status?.storedWorkflowTemplateSpec).not.toHaveProperty('shutdown');
});

it("says what is stuck after argo resume at a retry's gate", async () => {
  const job = await startJob({ connection: { approvalRules: [START_RULE] } });
  await job.decide('approve');
  await job.run({ build: 'Failed' });
  await retry(job, 1);
  await job.argo(({ spec }) => delete spec.suspend);
  await job.run({ build: 'Pending' });
  await job.argo(() => {});
  const { body } = await job.get().expect(200);
  expect(body).toMatchObject({
    standing: 'Blocked',
    blocked: expect.stringMatching(/resumed in Argo.*select Run again/),
  });
  expect(findLastingCause(body.blocked)).toBeDefined();
});
