import { NO_DEADLINE } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aTemplate } from '../../testUtils';
import {
  RISK,
  START_RULE,
  startJob,
  stopBackends,
} from './__testUtils__/startJob';

jest.setTimeout(60_000);
afterEach(stopBackends);

const connection = { approvalRules: [START_RULE] };

it('holds a matching run until somebody else approves, and then restarts its deadline', async () => {
  const job = await startJob({
    connection,
    spec: { activeDeadlineSeconds: 30 },
  });
  expect(job.workflow().spec.suspend).toBe(true);
  expect(job.status()).toMatchObject({
    phase: 'Suspended',
    gates: [
      {
        name: 'start',
        deadline: NO_DEADLINE,
        terms: { rules: [{ name: 'production', approvers: [RISK] }] },
      },
    ],
  });
  const gate = '/attempts/1/gates/start_1';
  const values = [
    { name: 'region', value: 'eu' },
    { name: 'env', value: 'production' },
  ];
  expect((await job.get(gate).expect(200)).body).toMatchObject({
    gate: { beforeStart: true },
    context: {
      parameters: values,
      suspend: {
        next: {
          afterApprove: [
            { name: 'build' },
            { name: 'deploy' },
            { name: 'verify' },
          ],
        },
      },
    },
  });

  await job.clock.advance(2 * 3_600_000);
  expect(await job.decide('approve', 'ada')).toBe(403);
  expect(await job.decide('approve')).toBe(201);
  const { spec, status } = job.workflow();
  expect(spec).not.toHaveProperty('suspend');
  expect(status?.nodes).toBeUndefined();
  expect(Date.parse(status?.startedAt ?? '')).toBe(job.clock.now().getTime());

  await job.run({
    build: 'Succeeded',
    deploy: 'Succeeded',
    verify: 'Succeeded',
  });
  expect(job.status()).toMatchObject({
    phase: 'Completed',
    gates: [{ state: 'Approved' }],
  });
  expect(job.status().conditions).not.toContainEqual(
    expect.objectContaining({ type: 'GateTampered' }),
  );
  const { context } = (await job.get(gate).expect(200)).body;
  expect(context.parameters).toEqual(values);
  expect(context.problem).toBeUndefined();
});

it('names the values that a rule matched, and the masked defaults that a run replaced', async () => {
  const toList = (values: Record<string, string>) =>
    Object.entries(values).map(([name, value]) => ({ name, value }));
  const large = {
    ...START_RULE,
    name: 'large',
    match: { template: ['deploy'], parameters: { scale: ['1'] } },
  };
  const defaults = { scale: '500', password: 'hunter2', env: 'staging' };
  const { call, launch } = await startJob({
    connection: { approvalRules: [large, START_RULE] },
    spec: { arguments: { parameters: toList(defaults) } },
  });
  const job = await launch('tiles', {
    scale: '500',
    password: 'swordfish',
    env: 'production',
  });

  const list = await call('get', '/workloads?withParameters=true&q=tiles');
  const [row] = list.body.items;
  expect(row.ruleParameters).toEqual(['env']);
  expect(row.parameters[0]).toEqual({ name: 'env', value: 'production' });
  const gate = await job.get('/attempts/1/gates/start_1').expect(200);
  expect(gate.body.context).toMatchObject({
    ruleParameters: ['env'],
    replacedDefaults: toList({ password: '***', env: 'staging' }),
  });
});

it('names the defaults that no rule reads and that the previous attempt had too', async () => {
  const large = {
    ...START_RULE,
    name: 'large',
    match: { template: ['deploy'], parameters: { scale: ['100'] } },
  };
  const defaults = { env: 'production', scale: '1', region: 'eu', tag: 'v1' };
  const parameters = Object.entries(defaults).map(([name, value]) => ({
    name,
    value,
  }));
  const { launch } = await startJob({
    connection: { approvalRules: [large, START_RULE] },
    spec: { arguments: { parameters } },
  });
  const job = await launch('tiles', { tag: 'v2' });
  const listRoutine = async (attempt: number) => {
    const gate = await job.get(`/attempts/${attempt}/gates/start_${attempt}`);
    return gate.body.context.routineDefaults;
  };
  expect(await listRoutine(1)).toEqual(['region']);

  await job.decide('reject');
  const { specDigest } = (await job.get()).body.controls;
  const changes = { parameters: { tag: 'v1' } };
  await job.post('/run-again', { attempt: 1, specDigest, changes }).expect(200);
  await job.settle();
  await job.argo(() => {});
  expect(await listRoutine(2)).toEqual(['region']);
});

it('starts other runs at once, and gives their gates no beforeStart rule', async () => {
  const job = await startJob({
    connection,
    env: 'staging',
    tasks: ['approve'],
  });
  expect(job.workflow().spec).not.toHaveProperty('suspend');
  await job.argo(({ spec }) => Object.assign(spec, { suspend: true }));
  expect(job.status().gates).toEqual([]);
  await job.run({ approve: 'Running' });
  expect(job.waiting()?.terms.rules).toBeUndefined();
});

it('holds a run that calls the template', async () => {
  const job = await startJob({
    connection: {
      approvalRules: [
        { ...START_RULE, match: { template: ['restore'], parameters: {} } },
      ],
    },
    spec: {
      templates: [
        {
          name: 'main',
          steps: [
            [
              {
                name: 'call',
                templateRef: { name: 'restore', template: 'main' },
              },
            ],
          ],
        },
      ],
    },
  });
  job.store.put({
    ...aTemplate({ metadata: { name: 'restore' } }),
    spec: { templates: [{ name: 'main', container: { image: 'a' } }] },
  });
  await job.settle();
  expect(job.waiting()?.terms.rules).toMatchObject([
    { reason: 'a step after the gate calls restore' },
  ]);
});

type Job = Awaited<ReturnType<typeof startJob>>;

it.each<[string, string, (job: Job) => PromiseLike<unknown>]>([
  ['a rejection', 'Rejected', job => job.decide('reject')],
  [
    'Stop',
    'Cancelled',
    job => job.post('/stop', { attempt: 1, strategy: 'Stop' }).expect(200),
  ],
  [
    'argo stop',
    'Cancelled',
    job => job.argo(({ spec }) => Object.assign(spec, { shutdown: 'Stop' })),
  ],
  [
    "the end of a locked run's hour",
    'TimedOut',
    job => job.clock.advance(3_600_000),
  ],
])('ends the run after %s without resuming it', async (_, state, end) => {
  const job = await startJob({
    connection,
    spec: { synchronization: { mutexes: [{ name: 'deploy' }] } },
  });
  await end(job);
  await job.settle();
  expect(job.workflow()).toMatchObject({
    metadata: { labels: { 'workflows.argoproj.io/completed': 'true' } },
    spec: { suspend: true, shutdown: 'Terminate' },
    status: { phase: 'Failed', finishedAt: expect.any(String) },
  });
  expect(job.status()).toMatchObject({ phase: 'Failed', gates: [{ state }] });
});

it('ends a rejected run again if argo retry gets past the admission policy', async () => {
  const job = await startJob({ connection });
  await job.decide('reject');
  await job.argo(({ spec, status }) => {
    delete spec.shutdown;
    delete status.finishedAt;
    status.phase = 'Running';
  });
  expect(job.workflow()).toMatchObject({
    spec: { suspend: true },
    status: { phase: 'Failed' },
  });
  expect(job.status()).toMatchObject({
    gates: [{ state: 'Rejected' }],
    conditions: expect.arrayContaining([
      expect.objectContaining({ reason: 'RunRetried' }),
    ]),
  });
});

it('records argo resume as a bypass, which a later argo suspend does not undo', async () => {
  const job = await startJob({ connection });
  await job.argo(({ spec }) => delete spec.suspend);
  await job.run({ build: 'Running' });
  await job.argo(({ spec }) => Object.assign(spec, { suspend: true }));
  expect(job.status().gates).toMatchObject([{ state: 'Bypassed' }]);
});

it('refuses an approval if a stored template has changed', async () => {
  const job = await startJob({ connection });
  await job.argo(({ status }) =>
    Object.assign(status, {
      storedTemplates: { 'namespaced/lib/x': { name: 'x' } },
    }),
  );
  expect(await job.decide('approve')).toBe(409);
  expect(job.workflow().spec.suspend).toBe(true);
});

it('stays closed while Argo postpones the run, and so has stored no templates', async () => {
  const job = await startJob({ connection, isSeenByArgo: false });
  const message =
    'Workflow processing has been postponed because too many workflows are already running';
  job.store.put({ ...job.workflow(), status: { phase: 'Pending', message } });
  await job.settle();
  expect(job.waiting()).toBeUndefined();
  expect(job.status().message).toContain('postponed');

  await job.argo(() => {});
  expect(job.workflow().status?.phase).toBe('Pending');
  expect(await job.decide('approve')).toBe(201);
  expect(job.workflow().spec).not.toHaveProperty('suspend');
});

it('waits out an emergency stop', async () => {
  const job = await startJob({ connection });
  await job
    .call('post', '/emergency-stops', { scope: {}, reason: 'Incident' })
    .expect(201);
  expect(await job.decide('approve')).toBe(409);
  expect(job.workflow().spec).toMatchObject({ suspend: true });
  expect(job.waiting()).toBeDefined();
});

it('reports a failed step only once when the run ends later', async () => {
  const job = await startJob({ connection });
  const listTypes = () => job.status().conditions?.map(({ type }) => type);
  await job.decide('approve');
  await job.run({ build: 'Failed', deploy: 'Running' });
  expect(listTypes()).toContain('ResultDiffers');
  await job.run({ deploy: 'Failed', verify: 'Omitted' });
  expect(job.status().message).toContain('build');
  expect(listTypes()).not.toContain('ResultDiffers');
});

it("shows the outputs of an earlier gate once at a retry's start gate", async () => {
  const job = await startJob({ tasks: ['approve', 'deploy'] });
  const parameters = [{ name: 'size', value: 'large' }];
  await job.run({ approve: 'Running' });
  await job.argo(({ status: { nodes = {} } }) =>
    Object.assign(nodes['job-1-approve'] ?? {}, { outputs: { parameters } }),
  );
  await job.decide('approve');
  await job.run({ deploy: 'Failed' });
  await job.post('/retry', { attempt: 1 }).expect(200);
  await job.settle();
  await job.argo(() => {});
  expect(
    (await job.get('/attempts/2/gates/start_2').expect(200)).body.context
      .outputs,
  ).toMatchObject([{ step: 'approve', parameters }]);
});
