import { ARCHIVE_FINALIZER } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  RISK,
  START_RULE,
  startJob,
  stopBackends,
} from './__testUtils__/startJob';

jest.setTimeout(60_000);
afterEach(stopBackends);

type Job = Awaited<ReturnType<typeof startJob>>;
const FAILURE = {
  build: 'Succeeded',
  deploy: 'Failed',
  verify: 'Omitted',
} as const;
const listPods = ({ store }: Job) => store.stepPods.map(({ name }) => name);

it('runs only the failed step and its successors, as the next attempt of the same Workflow', async () => {
  const job = await startJob();
  await job.run(FAILURE);
  expect((await job.get('/retry').expect(200)).body).toEqual({
    attempt: 1,
    failedSteps: ['deploy'],
    laterSteps: ['verify'],
    newerRunsIncomplete: true,
    newerRunsGap: 'OutsideRuns',
    exitHandlers: [],
  });
  for (const changed of [true, false])
    expect(
      (await job.post('/retry', { attempt: 1 }, 'grace').expect(200)).body,
    ).toMatchObject({ changed });
  expect(job.workflow()).toMatchObject({
    metadata: { finalizers: [ARCHIVE_FINALIZER] },
    spec: { suspend: true },
  });
  expect(Object.keys(job.workflow().status?.nodes ?? {})).toEqual([
    'job-1',
    'job-1-build',
  ]);

  await job.settle();
  expect(listPods(job)).toEqual(['build']);
  expect(job.workflow().spec).not.toHaveProperty('suspend');
  await job.run({ deploy: 'Succeeded', verify: 'Succeeded' });
  expect(job.status().runRequests).toBeUndefined();
  expect(job.store.workflows.list()).toHaveLength(1);
  expect((await job.get().expect(200)).body).toMatchObject({
    attempt: 2,
    phase: 'Completed',
    requester: 'user:default/grace',
  });

  const log = async (attempt: number) =>
    (await job.get(`/attempts/${attempt}/nodes/job-1-deploy/log`).expect(200))
      .text;
  expect(await log(1)).toMatch(/deploy: Failed\n$/);
  expect(await log(2)).toBe('deploy: Succeeded\n');
  await job.get('/attempts/1/nodes/job-1-deploy/artifacts/out').expect(404);
  await job.get('/attempts/1/nodes/job-1-build/artifacts/out').expect(200);
  expect(
    (await job.get('/attempts/1').expect(200)).body.failures,
  ).toMatchObject([{ nodeIds: ['job-1-deploy'] }]);
});

it("asks again with today's terms for a gate that was approved, and deletes no pod before that", async () => {
  const job = await startJob({
    tasks: ['build', 'approve', 'deploy', 'verify'],
  });
  await job.run({ build: 'Succeeded', approve: 'Running' });
  await job.decide('approve');
  await job.run({ deploy: 'Failed', verify: 'Omitted' });
  const rule = {
    ...START_RULE,
    beforeStart: false,
    approvers: ['user:default/grace'],
    match: { step: ['approve'], parameters: {} },
  };
  job.connect({ approvalRules: [rule] });
  expect(
    (await job.get('/retry', 'grace').expect(200)).body.approval.problems,
  ).toContainEqual(
    expect.stringContaining('The only possible approver is user:default/grace'),
  );

  await job.post('/retry', { attempt: 1 }).expect(200);
  await job.settle();
  await job.argo(() => {});
  expect(job.status().gates).toMatchObject([
    {
      name: 'approve',
      state: 'Approved',
      reason: expect.stringMatching(
        /^Approved in attempt 1 by user:default\/grace/,
      ),
    },
    {
      name: 'start',
      state: 'Waiting',
      terms: { requester: 'user:default/ada', rules: [{ name: 'production' }] },
    },
  ]);
  expect(listPods(job)).toEqual(['build', 'deploy']);
  expect(
    (await job.get('/attempts/2/gates/start_2').expect(200)).body.context,
  ).toMatchObject({
    files: [{ nodeId: 'job-1-build', artifact: 'out' }],
    suspend: {
      next: { afterApprove: [{ name: 'deploy' }, { name: 'verify' }] },
    },
  });

  expect(await job.decide('approve')).toBe(201);
  expect(listPods(job)).toEqual(['build']);
  await job.run({ deploy: 'Succeeded', verify: 'Succeeded' });
  expect(job.status()).toMatchObject({
    phase: 'Completed',
    gates: [{ state: 'Approved' }, { state: 'Approved' }],
  });
});

it('shows no step as run if a waiting retry is stopped', async () => {
  const job = await startJob({ connection: { approvalRules: [START_RULE] } });
  await job.decide('approve');
  await job.run(FAILURE);
  await job.post('/retry', { attempt: 1 }).expect(200);
  await job.settle();
  await job.argo(() => {});
  await job.post('/stop', { attempt: 2, strategy: 'Stop' }).expect(200);
  await job.settle();
  expect(job.status().gates).toMatchObject([{ state: 'Cancelled' }]);
  const { nodes, failures } = (await job.get('/attempts/2').expect(200)).body;
  expect(nodes).toContainEqual(
    expect.objectContaining({ displayName: 'deploy', phase: 'NotStarted' }),
  );
  expect(failures).toBeUndefined();
});

it("keeps an attempt's files if its retry couldn't be written", async () => {
  const job = await startJob();
  await job.run(FAILURE);
  jest
    .spyOn(job.store, 'replaceWorkflow')
    .mockRejectedValue(new Error('Connection reset'));
  await job.post('/retry', { attempt: 1 }).expect(500);
  const file = '/attempts/1/nodes/job-1-deploy/artifacts/out';
  job.store.vanish('Workflow', job.workflow().metadata);
  await job.settle();
  await job.get(file).expect(200);

  const { specDigest } = (await job.get().expect(200)).body.controls;
  await job.post('/run-again', { attempt: 1, specDigest }).expect(200);
  await job.settle();
  expect(job.status().argoWorkflow?.name).toBe('job-2');
  await job.get(file).expect(200);
});

it('counts the steps that are too many to name', async () => {
  const later = Array.from({ length: 103 }, (_, index) => `step${index}`);
  const job = await startJob({ tasks: ['build', ...later] });
  await job.run({ build: 'Failed' });
  expect((await job.get('/retry').expect(200)).body.laterSteps).toEqual([
    ...later.slice(0, 100),
    'and 3 more',
  ]);
});

it('stays suspended while a failed pod has not ended', async () => {
  const job = await startJob();
  await job.run(FAILURE);
  job.store.stepPods.forEach(pod => Object.assign(pod, { hasEnded: false }));
  await job.post('/retry', { attempt: 1 }).expect(200);
  await job.settle();
  expect(job.workflow().spec.suspend).toBe(true);
  expect(job.status().message).toMatch(/^The retry starts when the pod deploy/);
});

it('terminates a retry that lost against Run again', async () => {
  const job = await startJob();
  await job.run(FAILURE);
  const failed = job.workflow();
  const { specDigest } = (await job.get().expect(200)).body.controls;
  await job.post('/retry', { attempt: 1 }).expect(200);
  expect(
    (await job.post('/run-again', { attempt: 1, specDigest }).expect(200)).body
      .changed,
  ).toBe(false);
  const retried = job.workflow();
  job.store.put(failed);
  await job.post('/run-again', { attempt: 1, specDigest }).expect(200);
  await job.settle();
  job.store.put(retried);
  await job.settle();
  expect(job.status().argoWorkflow?.name).toBe('job-2');
  expect(job.store.workflows.get(retried.metadata)?.spec).toMatchObject({
    suspend: true,
    shutdown: 'Terminate',
  });
});

const edit = (change: Parameters<Job['argo']>[0]) => (job: Job) =>
  job.argo(change);
const editStored = (fields: object) =>
  edit(({ spec, status }) =>
    [spec, status.storedWorkflowTemplateSpec].forEach(each =>
      Object.assign(each ?? {}, fields),
    ),
  );

it.each<[string, (job: Job) => unknown]>([
  [
    'was stopped by its schedule, by spec.shutdown or in Argo',
    edit(({ spec }) => Object.assign(spec, { shutdown: 'Stop' })),
  ],
  [
    'has been deleted',
    ({ store, workflow }) => store.vanish('Workflow', workflow().metadata),
  ],
  [
    'its own database',
    edit(({ status }) =>
      Object.assign(status, { offloadNodeStatusVersion: 'x' }),
    ),
  ],
  ['no failed step', edit(({ status }) => delete status.nodes)],
  [
    'template has changed since the run started, and a retry would keep the old steps. Run again also repeats build',
    ({ store, template }) =>
      store.put({
        ...template,
        metadata: { ...template.metadata, generation: 2 },
        spec: { ...template.spec, entrypoint: 'step' },
      }),
  ],
  [
    'can be retried in 63 seconds',
    editStored({
      podGC: { strategy: 'OnPodCompletion', deleteDelayDuration: '2m' },
    }),
  ],
  [
    "aren't enabled in demo",
    ({ store }) => Object.assign(store, { hasRetryRole: false }),
  ],
  [
    'Incident',
    ({ call }) =>
      call('post', '/emergency-stops', {
        scope: {},
        reason: 'Incident',
      }).expect(201),
  ],
])('is refused with "%s"', async (reason, change) => {
  const job = await startJob();
  await job.run(FAILURE);
  await change(job);
  const before = job.workflow();
  expect((await job.get('/retry').expect(200)).body.refusal).toContain(reason);
  expect(
    (await job.post('/retry', { attempt: 1 }).expect(409)).body.error.message,
  ).toContain(reason);
  expect(job.workflow()).toBe(before);
});

it('is refused after a bypass, and for somebody who may not launch the template', async () => {
  const job = await startJob({ connection: { approvalRules: [START_RULE] } });
  await job.argo(({ spec }) => delete spec.suspend);
  await job.run(FAILURE);
  expect(
    (await job.post('/retry', { attempt: 1 }).expect(409)).body.error.message,
  ).toContain('The start gate was bypassed');
  job.connect({
    templates: [{ name: 'deploy', parameters: ['*'], launchers: [RISK] }],
  });
  await job.post('/retry', { attempt: 1 }).expect(403);
});

it("doesn't delete the new try's pod while its cache still has the suspended Workflow", async () => {
  const job = await startJob();
  await job.run(FAILURE);
  const [, failed] = job.store.stepPods;
  await job.post('/retry', { attempt: 1 }).expect(200);
  job.store.workflows.hold();
  const settle = () => job.settle().catch(() => {});
  await settle();
  expect(listPods(job)).toEqual(['build']);

  job.store.stepPods.push(...(failed ? [{ ...failed, uid: 'new' }] : []));
  await settle();
  expect(listPods(job)).toEqual(['build', 'deploy']);
});
