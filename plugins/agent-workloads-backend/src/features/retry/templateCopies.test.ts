import { aTemplate } from '../../testUtils';
import { START_RULE, startJob, stopBackends } from './__testUtils__/startJob';

jest.setTimeout(60_000);
afterEach(stopBackends);

const SAY = 'namespaced/library/say';
const say = (name = 'library', more = {}) => ({
  templateRef: { name, template: 'say', ...more },
});
const calling = (task: object) => ({
  arguments: {
    parameters: [
      { name: 'env', value: 'staging' },
      { name: 'source', value: 'library' },
    ],
  },
  templates: [
    { name: 'main', steps: [[{ name: 'say', ...task }]] },
    { name: 'step', container: { image: 'busybox' } },
  ],
});

/** Argo admits the run after `parallelism` has postponed it, and stores only these copies. */
async function startWaiting(task: object, storedTemplates?: object) {
  const job = await startJob({
    connection: { approvalRules: [START_RULE] },
    spec: calling(task),
    isSeenByArgo: false,
  });
  const putLibrary = (text: string, name = 'library') =>
    job.store.put({
      ...aTemplate({ metadata: { name } }),
      spec: {
        podMetadata: { labels: { team: 'data' } },
        templates: [{ name: 'say', container: { image: 'a', args: [text] } }],
      },
    });
  putLibrary('REVIEWED');
  await job.argo(({ status }) =>
    Object.assign(status, { phase: 'Pending', storedTemplates }),
  );
  return { ...job, putLibrary };
}

const VALIDATED = { 'namespaced/deploy/main': { name: 'main' } };

it.each<[string, object, object]>([
  ['a postponed run', say(), {}],
  ["a step's hook", { template: 'step', hooks: { exit: say() } }, VALIDATED],
  ['a name from a parameter', say('{{workflow.parameters.source}}'), VALIDATED],
  ['a name from a list', { ...say('{{item}}'), withItems: ['library'] }, {}],
  ['a step from an output', say('library', { template: '{{steps.a.id}}' }), {}],
])(
  'starts the template as it was when the gate opened, for %s',
  async (_, task, stored) => {
    const job = await startWaiting(task, stored);
    job.putLibrary('EDITED');
    await job.settle();
    expect(await job.decide('approve')).toBe(201);
    const { spec, status } = job.workflow();
    expect(spec).not.toHaveProperty('suspend');
    expect(status?.storedTemplates?.[SAY]).toMatchObject({
      container: { args: ['REVIEWED'] },
      metadata: { labels: { team: 'data' } },
    });
  },
);

it('lists the steps of a postponed run completely', async () => {
  const job = await startWaiting(say());
  const { body } = await job.get('/attempts/1/gates/start_1').expect(200);
  expect(body.context.suspend.next).toMatchObject({
    afterApprove: [{ name: 'say' }],
  });
  expect(body.context.suspend.next).not.toHaveProperty('isIncomplete');
});

it('keeps the gate open when Argo reformats a copy', async () => {
  const job = await startWaiting(say());
  await job.argo(({ status }) =>
    Object.assign(status.storedTemplates?.[SAY] ?? {}, { inputs: {} }),
  );
  expect(await job.decide('approve')).toBe(201);
  expect(job.workflow().spec).not.toHaveProperty('suspend');
});

it('opens no gate for a postponed run until its template can be read', async () => {
  const job = await startWaiting(say('later'));
  expect(job.waiting()).toBeUndefined();
  expect(job.status().message).toContain(
    "no copy of the WorkflowTemplate later, which doesn't exist",
  );
  job.putLibrary('REVIEWED', 'later');
  await job.settle();
  expect(await job.decide('approve')).toBe(201);
  expect(job.workflow().status?.storedTemplates).toHaveProperty([
    'namespaced/later/say',
  ]);
});

it("lets people stop a postponed run whose template can't be read", async () => {
  const job = await startWaiting(say('shared', { clusterScope: true }));
  expect(job.status().message).toContain('ClusterWorkflowTemplate shared');
  await job.post('/stop', { attempt: 1, strategy: 'Stop' }).expect(200);
  await job.settle();
  expect(job.status().state).toBe('Stopped');
});

it("copies the templates of later steps before a launched run's suspend gate opens", async () => {
  const job = await startJob({
    tasks: ['approve'],
    spec: { hooks: { failed: { ...say(), expression: 'true' } } },
  });
  job.store.put({
    ...aTemplate({ metadata: { name: 'library' } }),
    spec: { templates: [{ name: 'say', container: { image: 'a' } }] },
  });
  await job.run({ approve: 'Running' });
  expect(job.workflow().status?.storedTemplates).toHaveProperty([SAY]);
  expect(await job.decide('approve')).toBe(201);
});

it('holds a launch whose value a ConfigMap may override, and says so', async () => {
  const valueFrom = { configMapKeyRef: { name: 'settings', key: 'env' } };
  const job = await startJob({
    connection: { approvalRules: [START_RULE] },
    spec: { arguments: { parameters: [{ name: 'env', valueFrom }] } },
    env: 'staging',
  });
  expect(job.waiting()?.terms.rules).toMatchObject([
    {
      reason: 'the template is deploy and a ConfigMap may override env',
      uncertain: true,
    },
  ]);
});

it('shows the ConfigMap beside the value if Argo has kept both', async () => {
  const valueFrom = { configMapKeyRef: { name: 'settings', key: 'env' } };
  const job = await startJob({
    connection: { approvalRules: [START_RULE] },
    spec: { arguments: { parameters: [{ name: 'env', valueFrom }] } },
    env: 'staging',
    isSeenByArgo: false,
  });
  await job.argo(({ status }) =>
    Object.assign(status.storedWorkflowTemplateSpec ?? {}, {
      arguments: { parameters: [{ name: 'env', value: 'staging', valueFrom }] },
    }),
  );
  const { body } = await job.get('/attempts/1/gates/start_1').expect(200);
  expect(body.context.parameters).toContainEqual(
    expect.objectContaining({
      name: 'env',
      source: expect.stringContaining('the ConfigMap settings'),
    }),
  );
});
