import { aTemplate } from '../../testUtils';
import {
  START_RULE,
  startJob,
  stopBackends,
} from '../retry/__testUtils__/startJob';

jest.setTimeout(60_000);
afterEach(stopBackends);

const DEMO = { cluster: 'embedded', namespace: 'demo' };
const STEP = { name: 'step', container: { image: 'busybox' } };
const ref = (name: string, more = {}) => ({
  templateRef: { name, template: 'main', ...more },
});
const calling = (task: object, ...templates: object[]) => ({
  entrypoint: 'main',
  templates: [
    { name: 'main', dag: { tasks: [{ name: 'build', ...task }] } },
    STEP,
    ...templates,
  ] as never,
});

async function start(
  task: object,
  { templates = [] as object[], connection = {} } = {},
) {
  const job = await startJob({
    spec: calling(task, ...templates),
    tasks: ['build'],
    isSeenByArgo: false,
    connection,
  });
  const put = (name: string, call: object) =>
    job.store.put({
      ...aTemplate({ metadata: { name } }),
      spec: calling(call),
    });
  put('refund', { template: 'step' });
  put('wrapper', ref('refund'));
  put('report', { template: 'step' });
  // Like a backend without the role for ClusterWorkflowTemplates.
  Object.assign(job.store, { clusterTemplates: undefined });
  await job.argo(() => {});
  return {
    ...job,
    put,
    async stop() {
      const scope = { ...DEMO, pipeline: 'refund' };
      const { body } = await job
        .call('post', '/emergency-stops', { scope, reason: 'Wrong amounts' })
        .expect(201);
      await job.settle();
      return body;
    },
    launchAgain: () =>
      job.call('post', '/workloads', {
        ...DEMO,
        pipeline: { name: 'deploy' },
      }),
  };
}

const CHILD = {
  name: 'child',
  resource: { action: 'create', manifest: 'spec: {workflowTemplateRef: {}}' },
};

it.each<[string, object, string]>([
  ['a step', ref('refund'), 'deploy calls that pipeline'],
  ['another template', ref('wrapper'), 'deploy calls that pipeline'],
  [
    'a hook',
    { template: 'step', hooks: { exit: ref('refund') } },
    'deploy calls that pipeline',
  ],
  ['a computed name', ref('{{tasks.a.outputs.result}}'), 'chosen at run time'],
  ['a child Workflow', { template: 'child' }, 'may create a Workflow'],
  [
    'a template that the backend may not read',
    ref('shared', { clusterScope: true }),
    "the template shared can't be read",
  ],
])(
  'ends and refuses a run that may call the pipeline through %s',
  async (_, task, reason) => {
    const job = await start(task, { templates: [CHILD] });
    await job.run({ build: 'Running' });
    expect(await job.stop()).toMatchObject({
      state: 'Draining',
      callers: expect.arrayContaining(['deploy', 'wrapper']),
    });
    expect(job.workflow().spec.shutdown).toBe('Terminate');
    const { body } = await job.launchAgain().expect(409);
    expect(body.error.message).toContain(reason);
  },
);

it.each<[string, object]>([
  ['another template', ref('report')],
  ["a template that doesn't exist", ref('gone')],
  ['one of its own steps by a computed name', { template: '{{item}}' }],
])('leaves a run alone that calls %s', async (_, task) => {
  const job = await start(task);
  await job.run({ build: 'Running' });
  expect(await job.stop()).toMatchObject({
    state: 'Stopped',
    callers: ['wrapper'],
  });
  expect(job.workflow().spec.shutdown).toBeUndefined();
  await job.launchAgain().expect(201);
});

it("judges a run by Argo's copies, and a launch by today's templates", async () => {
  const job = await start(ref('wrapper'));
  await job.argo(({ status }) => {
    status.storedTemplates = {
      'namespaced/wrapper/main': calling(ref('refund')).templates[0],
    };
  });
  await job.run({ build: 'Running' });
  job.put('wrapper', { template: 'step' });
  await job.stop();
  expect(job.workflow().spec.shutdown).toBe('Terminate');
  await job.launchAgain().expect(201);
});

it('refuses the approval of a caller at its start gate until the release', async () => {
  const job = await start(ref('refund'), {
    connection: { approvalRules: [START_RULE] },
  });
  const { id } = await job.stop();
  expect(await job.decide('approve')).toBe(409);
  await job.call('post', `/emergency-stops/${id}/release`).expect(200);
  await job.settle();
  expect(await job.decide('approve')).toBe(201);
  expect(job.workflow().spec).not.toHaveProperty('suspend');
});

it('refuses Run now of a CronWorkflow that calls the pipeline', async () => {
  const job = await start(ref('report'), {
    connection: { operators: ['user:default/ada'], showAllRuns: true },
  });
  job.store.put({
    kind: 'CronWorkflow',
    metadata: { ...aTemplate().metadata, name: 'nightly' },
    spec: { schedules: ['0 3 1 1 *'], workflowSpec: calling(ref('refund')) },
  } as never);
  expect((await job.stop()).callers).toContain('nightly');
  const { body } = await job
    .call('post', '/cron-workflows/embedded/demo/nightly/runs')
    .expect(409);
  expect(body.error.message).toContain('nightly calls that pipeline');
});

it('follows its cluster through a rename', async () => {
  const job = await start(ref('report'));
  await job.run({ build: 'Running' });
  await job.services.stops.save({
    id: 'earlier',
    scope: { ...DEMO, cluster: 'old-name' },
    clusterUid: job.store.clusterUid,
    reason: 'Wrong amounts',
    by: 'user:default/ada',
    at: job.clock.now().toISOString(),
  });
  await job.settle();
  expect(job.workflow().spec.shutdown).toBe('Terminate');
  await job.launchAgain().expect(409);
  const [stop] = (await job.call('get', '/emergency-stops')).body.items;
  expect(stop).toMatchObject({ scope: DEMO, notStopped: [] });
  expect(stop).not.toHaveProperty('clusterUid');
  // History has its requests under the old name.
  const old = { ...DEMO, cluster: 'old-name', pipeline: 'approvals' };
  expect((await job.services.stops.getCached(old)).blocker).toBeDefined();

  await job.call('post', '/emergency-stops/earlier/release').expect(200);
  await job.launchAgain().expect(201);
});

it("stores the cluster's UID with a stop", async () => {
  const job = await start(ref('report'));
  await job.stop();
  expect(job.services.stops.leases[0]?.copy?.stops).toMatchObject([
    { clusterUid: job.store.clusterUid },
  ]);
});
