import {
  RISK,
  START_RULE,
  startJob,
  stopBackends,
} from './__testUtils__/startJob';

jest.setTimeout(60_000);
afterEach(stopBackends);

it('says before a launch when it will wait at a start gate', async () => {
  const job = await startJob({ connection: { approvalRules: [START_RULE] } });
  const getPipeline = async () =>
    (await job.call('get', '/pipelines').expect(200)).body.items[0];
  const pipeline = await getPipeline();
  expect(pipeline).toMatchObject({
    hasOnlyStartGate: true,
    startRules: [{ approvers: [RISK], reason: 'env is production' }],
  });
  expect(pipeline).not.toHaveProperty('gateless');

  const preview = async (env: string) => {
    const { body } = await job
      .call('post', '/workloads?dryRun=true', {
        cluster: 'embedded',
        namespace: 'demo',
        objective: 'Deploy',
        pipeline: { name: 'deploy' },
        parameters: { env },
      })
      .expect(200);
    return body.startGate;
  };
  expect(await preview('staging')).toBeUndefined();
  expect(await preview('production')).toMatchObject({
    approvers: [RISK],
    rules: [{ name: 'production' }],
  });

  const match = { template: ['other'], parameters: {} };
  job.connect({ approvalRules: [{ ...START_RULE, match }] });
  expect(await getPipeline()).toMatchObject({ gateless: true });
});

it('gives each attempt of a retried run only its own events', async () => {
  const job = await startJob();
  const anEvent = (message: string) => ({
    metadata: {},
    reason: 'Custom',
    message,
    lastTimestamp: job.workflow().status?.finishedAt,
  });
  await job.run({ build: 'Succeeded', deploy: 'Failed', verify: 'Omitted' });
  const first = anEvent('first try');
  await job.clock.advance(60_000);
  await job.post('/retry', { attempt: 1 }).expect(200);
  await job.settle();
  await job.run({ deploy: 'Succeeded', verify: 'Succeeded' });
  job.store.reports.set('job-1', [first, anEvent('second try')]);
  for (const [attempt, text] of [
    [1, 'first try'],
    [2, 'second try'],
  ] as const) {
    const { body } = await job.get(`/attempts/${attempt}/events`).expect(200);
    expect(JSON.stringify(body.items).match(/\w+ try/g)).toEqual([text]);
  }
});
