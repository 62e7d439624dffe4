import { WatermarkStore } from '../../core/storage/WatermarkStore';
import { START_RULE, startJob, stopBackends } from './__testUtils__/startJob';

jest.setTimeout(60_000);
afterEach(stopBackends);

const VERSIONED = {
  arguments: {
    parameters: [
      { name: 'env', value: 'staging' },
      { name: 'version', value: '1' },
      { name: 'token', value: '' },
    ],
  },
};
const GATED = { connection: { approvalRules: [START_RULE] }, spec: VERSIONED };

type Api = Awaited<ReturnType<typeof startJob>>;
type Job = Awaited<ReturnType<Api['launch']>>;

async function stop(job: Job) {
  const { attempt } = job.status();
  await job.post('/stop', { attempt, strategy: 'Stop' }).expect(200);
  await job.settle();
}

async function runAgain(job: Job, changes?: object, by?: string) {
  const { attempt, controls } = (await job.get()).body;
  const { specDigest } = controls;
  await job
    .post('/run-again', { attempt, specDigest, changes }, by)
    .expect(200);
  await job.settle();
  await job.argo(() => {});
}

async function readGate(job: Job) {
  const { attempt, nodeId } = job.waiting() ?? {};
  const response = await job.get(`/attempts/${attempt}/gates/${nodeId}`);
  return response.body.context;
}

describe('whoever chose the values', () => {
  it.each([
    ['nothing', undefined, 403],
    ['the title', { objective: 'Second try' }, 403],
    ['a default', { parameters: { env: 'production', version: '1' } }, 403],
    ['a value', { parameters: { env: 'production', version: '2' } }, 201],
  ])(
    'after Run again with %s changed (%j), gets %d for an approval',
    async (_, changes, status) => {
      const job = await startJob({ ...GATED, launcher: 'grace' });
      await stop(job);
      await runAgain(job, changes);
      expect(await job.decide('approve', 'grace')).toBe(status);
    },
  );

  it('stays an author through reruns and retries, and so does whoever ran them again', async () => {
    const job = await startJob({ ...GATED, launcher: 'grace' });
    await stop(job);
    await runAgain(job, undefined, 'ada');
    await job.decide('approve', 'linus');
    await job.run({ build: 'Failed' });
    await job.post('/retry', { attempt: 2 }, 'linus').expect(200);
    await job.settle();
    await job.argo(() => {});
    await stop(job);
    await runAgain(job);
    expect(await job.decide('approve', 'grace')).toBe(403);
    expect(await job.decide('approve', 'linus')).toBe(201);
    const [record] = await job.history.listAttempts({
      clusterUid: job.store.clusterUid,
      workloadUid: (await job.get()).body.uid,
    });
    expect(record?.authors).toEqual(['user:default/grace', 'user:default/ada']);
  });

  it('is an author again when a value is changed back', async () => {
    const job = await startJob({ ...GATED, launcher: 'grace' });
    for (const version of ['2', '3', '1']) {
      await stop(job);
      await runAgain(job, { parameters: { env: 'production', version } });
    }
    expect(await job.decide('approve', 'grace')).toBe(403);
    expect(await job.decide('approve', 'linus')).toBe(201);
  });

  it('stays an author when spec.attempt starts the attempt', async () => {
    const job = await startJob({ ...GATED, launcher: 'grace' });
    await stop(job);
    const stored = job.store.workloads.get({ namespace: 'demo', name: 'job' });
    if (stored)
      job.store.put({ ...stored, spec: { ...stored.spec, attempt: 2 } });
    await job.settle();
    await job.argo(() => {});
    expect(job.waiting()?.attempt).toBe(2);
    expect(await job.decide('approve', 'grace')).toBe(403);
  });

  it('stays an author if the archive has lost the earlier attempts', async () => {
    const job = await startJob({ ...GATED, launcher: 'grace' });
    await stop(job);
    await runAgain(job);
    await stop(job);
    await job.history.prune(new Date('2100-01-01'));
    await runAgain(job);
    expect(await job.decide('approve', 'grace')).toBe(403);
    expect(job.waiting()?.terms.requiredApprovals).toBe(1);
  });

  it('needs a second approver for as long as they are unknown', async () => {
    const job = await startJob({
      spec: VERSIONED,
      connection: { ...GATED.connection, unknownRequester: 'twoApprovers' },
      launcher: '',
    });
    await stop(job);
    await runAgain(job);
    expect(job.waiting()?.terms.requiredApprovals).toBe(2);
    await stop(job);
    await runAgain(job, { parameters: { env: 'production', version: '2' } });
    expect(job.waiting()?.terms.requiredApprovals).toBe(1);
  });

  it('is named beforehand if nobody else could approve', async () => {
    const job = await startJob({ ...GATED, launcher: 'grace' });
    await stop(job);
    const preview = async (by: string) =>
      (await job.get('/run-again', by).expect(200)).body.approverProblems;
    expect(await preview('ada')).toEqual([]);
    expect(await preview('linus')).toEqual([
      expect.stringMatching(/^The only possible approvers are .*grace.*linus/),
    ]);
  });
});

describe('a requester or author whom the catalog lacks', () => {
  const start = (unknownRequester: 'allow' | 'twoApprovers' = 'twoApprovers') =>
    startJob({
      spec: VERSIONED,
      connection: { ...GATED.connection, unknownRequester },
    });
  const readView = async (job: Job) =>
    (await job.get('', 'grace')).body.gateHistory.at(-1);

  it('makes a gate that already waits need a second approval', async () => {
    const job = await start();
    await job.removeUser('ada');
    await job.clock.advance(60_000);
    expect((await readView(job)).approverProblems).toEqual([
      expect.stringContaining('needs a second approval'),
    ]);
    expect(await job.decide('approve', 'ada')).toBe(403);
    expect(await job.decide('approve', 'grace')).toBe(201);
    expect(await readView(job)).toMatchObject({
      state: 'Waiting',
      terms: { requiredApprovals: 2 },
      missing: [expect.stringMatching(/^1 approval/)],
    });
    expect(await job.decide('approve', 'linus')).toBe(201);
    expect((await readView(job)).state).toBe('Approved');
  });

  it("counts after a colleague's Run again too", async () => {
    const job = await start();
    await stop(job);
    await runAgain(job, undefined, 'linus');
    await job.removeUser('ada');
    await job.decide('approve', 'grace');
    expect(job.waiting()).toBeDefined();
  });

  it('needs no second approval where unknown requesters need none', async () => {
    const job = await start('allow');
    await job.removeUser('ada');
    await job.decide('approve', 'grace');
    expect(job.waiting()).toBeUndefined();
  });

  it("can't be ruled out while the catalog is down, until the approval is given again", async () => {
    const job = await start();
    const outage = jest
      .spyOn(job.catalog, 'getEntitiesByRefs')
      .mockRejectedValue(new Error('down'));
    expect(await job.decide('approve', 'grace')).toBe(201);
    outage.mockRestore();
    expect((await readView(job)).approverProblems).toEqual([
      expect.stringContaining('withdraw and approve again'),
    ]);
    await job.decide('withdraw', 'grace');
    await job.decide('approve', 'grace');
    expect((await readView(job)).state).toBe('Approved');
  });
});

describe('newer runs', () => {
  const DIFFERENCES = [{ name: 'version', value: '2', ownValue: '1' }];

  it('are named by both dialogs of a job without a gate, the newest three first', async () => {
    const old = await startJob({ spec: VERSIONED });
    await old.run({ build: 'Failed' });
    const deploy = async (name: string) => {
      const values = { env: 'production', version: '2', token: `of-${name}` };
      await (await old.launch(name, values)).run({ build: 'Succeeded' });
    };
    await deploy('a');
    for (const path of ['/retry', '/run-again'])
      expect((await old.get(path).expect(200)).body).toMatchObject({
        newerRuns: [
          {
            name: 'a',
            state: 'Started',
            runState: 'Completed',
            differences: [
              ...DIFFERENCES,
              { name: 'token', value: '***', ownValue: '' },
            ],
          },
        ],
        newerRunsIncomplete: true,
        newerRunsGap: 'OutsideRuns',
      });

    for (const name of ['b', 'c', 'd']) await deploy(name);
    expect((await old.get('/retry')).body).toMatchObject({
      newerRuns: [{ name: 'd' }, { name: 'c' }, { name: 'b' }],
      newerRunsGap: 'Limit',
    });
  });

  it('never include the run’s own attempts, even if another run’s value names it', async () => {
    const job = await startJob(GATED);
    const { uid } = (await job.get()).body;
    await job.decide('approve');
    await job.run({ build: 'Failed' });
    const other = await job.launch('other', {
      env: 'production',
      version: uid,
    });
    await other.decide('approve');
    await runAgain(job);
    const { newerRuns } = await readGate(job);
    expect(newerRuns).toMatchObject([{ name: 'other', state: 'Approved' }]);
  });

  it('differ in a secret, although both have the same mask', async () => {
    const api = await startJob({ spec: VERSIONED });
    const old = await api.launch('old', { token: 'first-secret' });
    await old.run({ build: 'Failed' });
    const newer = await api.launch('newer', { token: 'second-secret' });
    await newer.run({ build: 'Succeeded' });
    expect((await old.get('/retry')).body.newerRuns).toMatchObject([
      { differences: [{ name: 'token', value: '***', ownValue: '***' }] },
    ]);
  });

  it('are named at a start gate although they had none, whatever the title is', async () => {
    const old = await startJob(GATED);
    await stop(old);
    const newer = await old.launch('newer', { version: '2' });
    await newer.run({ build: 'Succeeded' });
    await runAgain(old, { objective: 'Second try' });
    expect((await readGate(old)).newerRuns).toMatchObject([
      {
        name: 'newer',
        state: 'Started',
        differences: expect.arrayContaining(DIFFERENCES),
      },
    ]);
  });

  it('leave out a run that never started a step, and an older one that was approved later', async () => {
    const older = await startJob(GATED);
    const own = await older.launch('own', { env: 'production', version: '2' });
    await older.decide('approve');
    await older.run({ build: 'Succeeded' });
    const rejected = await older.launch('rejected', { env: 'production' });
    await rejected.decide('reject');
    expect((await readGate(own)).newerRuns).toBeUndefined();
  });

  it('may be missing after a restore, and from before showAllRuns applied', async () => {
    const job = await startJob({
      ...GATED,
      connection: { ...GATED.connection, showAllRuns: true },
    });
    const { db, execution } = job.services;
    const readGap = async () => (await readGate(job)).newerRunsGap;
    const watermarks = new WatermarkStore(db);
    await watermarks.load(job.store.clusterUid, ['demo'], job.clock.now());
    expect(await readGap()).toBe('OutsideRuns');
    await db('run_watermarks').update({ connected_at: '2020-01-01T00:00:00Z' });
    expect(await readGap()).toBeUndefined();
    jest
      .spyOn(execution.restores, 'restoredAt')
      .mockResolvedValue(job.clock.now().toISOString());
    expect(await readGap()).toBe('History');
  });

  it('end with the attempt that has put the values back into effect', async () => {
    const old = await startJob({ spec: VERSIONED });
    await old.run({ build: 'Succeeded' });
    await (await old.launch('newer', {})).run({ build: 'Succeeded' });
    const preview = async () => (await old.get('/run-again')).body.newerRuns;
    expect(await preview()).toMatchObject([{ name: 'newer' }]);
    await runAgain(old);
    await old.run({ build: 'Succeeded' });
    expect(await preview()).toBeUndefined();
  });
});

it('names a default that has changed, because a retry keeps the old one', async () => {
  const job = await startJob({ spec: VERSIONED });
  await job.run({ build: 'Failed' });
  job.store.put(
    JSON.parse(
      JSON.stringify(job.template).replace('"value":"1"', '"value":"3"'),
    ),
  );
  expect((await job.get('/retry').expect(200)).body.warnings).toEqual([
    expect.stringContaining('version ("1" instead of "3")'),
  ]);
});
