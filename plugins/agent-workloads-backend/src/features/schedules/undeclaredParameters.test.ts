import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { reconcile } from '../../core/reconciler/reconcile';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import { aTemplate } from '../../testUtils';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { checkListedTemplates } from '../setup/checkListedTemplates';
import { findParameterProblem } from './describeBrokenSchedules';

const RISK = 'group:default/risk';
const KEY = { namespace: 'demo', name: 'job' };
const LAUNCH = {
  cluster: 'embedded',
  ...KEY,
  objective: 'Create',
  pipeline: { name: 'create-database' },
};
const toLaunch = (value: string) => ({
  ...LAUNCH,
  parameters: { 'db-name': value },
});
const TEMPLATE = {
  ...aTemplate({ metadata: LAUNCH.pipeline }),
  spec: {
    entrypoint: 'main',
    templates: [
      {
        name: 'main',
        steps: [
          [{ name: 'run', templateRef: { name: 'library', template: 'run' } }],
        ],
      },
    ],
  },
};

let api: Awaited<ReturnType<typeof startApi>>;

function connect(...parameters: string[]) {
  const connection = aConnectedNamespace({
    approvers: [RISK],
    templates: [{ ...LAUNCH.pipeline, parameters }],
    approvalRules: [
      {
        name: 'orders',
        beforeStart: true,
        match: { template: ['*'], parameters: { 'db-name': ['orders'] } },
        approvers: [RISK],
        requiredApprovals: 1,
      },
    ],
  });
  api.store.connections.set('demo', connection);
  return connection;
}

beforeAll(async () => {
  api = await startApi();
  api.store.put(TEMPLATE);
  const command = ['create', '{{workflow.parameters.db-name}}'];
  api.store.put({
    ...aTemplate({ metadata: { name: 'library' } }),
    spec: { templates: [{ name: 'run', container: { command } }] },
  });
}, 60_000);
beforeEach(() => {
  connect('db-name');
});
afterAll(() => api.stop());

const call = (method: 'get' | 'post', path: string, body?: object) =>
  request(api.server)
    [method](`/api/agent-workloads${path}`)
    .set('Authorization', mockCredentials.user.header('user:default/ada'))
    .set('Idempotency-Key', 'the-same-key')
    .send(body);

const preview = async (launch: object) =>
  (await call('post', '/workloads?dryRun=true', launch).expect(200)).body;

it('offers the parameter, and matches approval rules with its value', async () => {
  expect((await call('get', '/pipelines')).body.items).toMatchObject([
    {
      parameters: [{ name: 'db-name', required: true }],
      problems: [],
    },
  ]);
  const free = await preview(toLaunch('scratch'));
  expect(free).toMatchObject({ problems: [], warnings: [] });
  expect(free.startGate).toBeUndefined();
  expect((await preview(toLaunch('orders'))).startGate.rules).toMatchObject([
    { reason: expect.stringContaining('db-name is orders') },
  ]);
});

it("only warns without a value, because Argo's workflowDefaults may have one", async () => {
  expect(await preview(LAUNCH)).toMatchObject({
    problems: [],
    warnings: [expect.stringMatching(/^db-name has no value/)],
    startGate: { rules: [{ uncertain: true }] },
  });
});

it("isn't included in *, and then blocks nothing", async () => {
  connect('*');
  expect(await preview(LAUNCH)).toMatchObject({ problems: [], warnings: [] });
  expect((await preview(toLaunch('orders'))).problems).toMatchObject([
    { message: expect.stringMatching(/^You can't set db-name/) },
  ]);
});

it('passes the value to Argo, also when the run is repeated', async () => {
  const settle = async () => {
    for (let turn = 0; turn < 5; turn += 1)
      await reconcile(api.ports, KEY, new AbortController().signal);
  };
  await call('post', '/workloads', toLaunch('scratch')).expect(201);
  await settle();
  for (const workflow of api.store.workflows.list())
    api.store.put({ ...workflow, status: { phase: 'Failed' } });
  await settle();
  const path = '/workloads/embedded/demo/job';
  const { specDigest } = (await call('get', path)).body.controls;
  await call('post', `${path}/run-again`, { attempt: 1, specDigest }).expect(
    200,
  );
  await settle();
  const passed = { parameters: [{ name: 'db-name', value: 'scratch' }] };
  expect(api.store.workflows.list().map(({ spec }) => spec.arguments)).toEqual([
    passed,
    passed,
  ]);
});

it('can be scheduled', async () => {
  await call('post', '/schedules', {
    launch: { ...toLaunch('scratch'), name: 'nightly' },
    timing: { schedule: '0 13 * * *', timeZone: 'UTC' },
  }).expect(201);
  expect(
    api.store.schedules.cache
      .list('demo')
      .map(schedule => findParameterProblem(schedule, TEMPLATE, api.store)),
  ).toEqual([undefined]);
});

it('is a risk in Setup, and no misspelling', async () => {
  const connection = connect('db-name', 'typo');
  expect(
    await checkListedTemplates({ store: api.store, connection, user: '' }),
  ).toMatchObject([
    { reason: expect.stringMatching(/^It has no parameter typo/) },
    { reason: expect.stringMatching(/^db-name reaches a command/) },
  ]);
});
