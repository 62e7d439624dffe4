import {
  ANNOTATIONS,
  type AgentWorkloadSpec,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { aGate, aTemplate, aWorkload, TEST_SEALS } from '../../../testUtils';
import { aConnectedNamespace } from '../../../testUtils/aConnectedNamespace';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import { preflight } from '../../domain/workload/launch/preflight';
import { buildWorkflow } from '../../domain/workload/launch/buildWorkflow';
import { startApi } from '../../wiring/__testUtils__/startApi';
import { getNamespaceResource } from '../permissions/loadNamespaces';
import { RUN_KINDS } from '../../domain/run/runKind';

const connection = aConnectedNamespace({
  approvers: ['group:default/risk'],
  templates: [{ name: 'cleanup', parameters: ['prefix', 'bucket', 'region'] }],
});
const template = aTemplate({
  metadata: {
    name: 'cleanup',
    labels: {},
    annotations: {
      'workflows.argoproj.io/title': 'Clean up',
      [ANNOTATIONS.userParameters]: 'job_id',
      [ANNOTATIONS.targetParameter]: 'job_id',
      [ANNOTATIONS.approvalFloor]: 'not JSON',
    },
  },
  spec: {
    entrypoint: 'main',
    activeDeadlineSeconds: 30,
    retryStrategy: { limit: 1 },
    arguments: {
      parameters: [
        { name: 'prefix', value: 'scratch/' },
        { name: 'bucket', default: 'logs' },
        { name: 'job_id', value: 'Nightly' },
      ],
    },
    templates: [
      {
        name: 'main',
        inputs: {
          parameters: [
            { name: 'region', enum: ['eu', 'us'], description: 'Where' },
          ],
        },
        steps: [
          [{ name: 'wait', inline: { suspend: { duration: '5' } } }],
          [{ name: 'ask', template: 'ask', withItems: [1, 2] }],
          [{ name: 'run', template: '{{inputs.parameters.region}}' }],
        ],
      },
      {
        name: 'ask',
        suspend: { duration: '1h' },
        outputs: { parameters: [{ name: 'go', valueFrom: { supplied: {} } }] },
      },
    ],
  },
});
const ANY = { name: '*', parameters: ['*'] };
const PLACE = { cluster: 'embedded', namespace: 'demo' };
const LAUNCH = {
  ...PLACE,
  name: 'tidy',
  objective: 'Clean up',
  pipeline: { name: 'cleanup' },
  parameters: { region: 'eu' },
};
const orchestration = {
  workflowTemplateRef: LAUNCH.pipeline,
  parameters: LAUNCH.parameters,
};
const aRun = (spec: Partial<AgentWorkloadSpec> = {}) =>
  aWorkload({
    spec: {
      owner: connection.owner,
      targetUrls: undefined,
      orchestration,
      ...spec,
    },
  });

let api: Awaited<ReturnType<typeof startApi>>;
beforeAll(async () => {
  api = await startApi();
  api.store.connections.set('demo', connection);
  api.store.connections.set('later', { ...connection, namespace: 'later' });
  api.store.put(template);
}, 60_000);
afterAll(() => api.stop());

type Method = 'get' | 'post' | 'delete';
function call(method: Method, path: string, body?: object) {
  const client = request(api.server);
  return client[method](`/api/agent-workloads${path}`)
    .set('Authorization', mockCredentials.user.header('user:default/ada'))
    .send(body);
}

it('lists only the listed templates and parameters, whatever their labels say', async () => {
  expect((await call('get', '/pipelines')).body.items).toMatchObject([
    {
      title: 'Clean up',
      connected: true,
      owner: connection.owner,
      gates: ['ask'],
      problems: [],
      terms: { mode: 'Manual', approvers: connection.approvers },
      parameters: [
        { name: 'prefix', default: 'scratch/', required: false },
        { name: 'bucket', default: 'logs', required: false },
        {
          name: 'region',
          enum: ['eu', 'us'],
          description: 'Where',
          required: true,
        },
      ],
    },
  ]);
});

it('needs an objective only in an environment, and otherwise takes the title', async () => {
  const launch = { ...LAUNCH, name: 'untitled', objective: undefined };
  const preview = await call('post', '/workloads?dryRun=true', launch);
  expect(preview.body.problems).toEqual([]);
  expect(preview.body.manifest).toContain('objective: Clean up');

  api.store.connections.delete('demo');
  const refused = await call('post', '/workloads', launch);
  api.store.connections.set('demo', connection);
  expect(refused.status).toBe(400);
  expect(refused.body.error.message).toContain('needs an objective');
});

it('only warns about what an environment would refuse', async () => {
  const preview = await call('post', '/workloads?dryRun=true', {
    ...LAUNCH,
    name: 'preview',
    approval: {
      mode: 'Policy',
      onTimeout: 'Escalate',
      mustInclude: connection.approvers,
    },
    timeouts: { execution: 60 },
  });
  expect(preview.body).toMatchObject({
    terms: { mode: 'Manual', mustInclude: connection.approvers },
    problems: [],
    warnings: [
      expect.stringContaining(
        'no effect: approval.mode, approval.onTimeout, timeouts.',
      ),
      expect.stringContaining('Argo continues without an approval'),
      expect.stringContaining('chooses its template at run time'),
    ],
  });
  const lint = await call('post', '/clusters/embedded/pipelines/lint', {
    namespace: 'demo',
    manifest: template,
  });
  expect(lint.body.problems).toMatchObject([
    { severity: 'warning' },
    { severity: 'warning' },
  ]);
});

it("launches and schedules for the connection's owner", async () => {
  await call('post', '/workloads', LAUNCH).expect(201);
  const stored = await api.store.readWorkload({
    namespace: 'demo',
    name: 'tidy',
  });
  expect(stored?.spec.owner).toBe(connection.owner);
  expect(getNamespaceResource(api.services.clusters, PLACE).owner).toBe(
    connection.owner,
  );
  await call('post', '/schedules', {
    launch: LAUNCH,
    timing: { schedule: '0 6 * * *', timeZone: 'UTC' },
  }).expect(201);
  const { body } = await call('get', '/schedules/embedded/demo/tidy').expect(
    200,
  );
  expect(body.problem).toBeUndefined();
});

it('replaces no parameter, deadline or TTL', () => {
  const workflow = buildWorkflow({
    kind: RUN_KINDS.connected,
    workload: aRun(),
    template,
    connection: { ...connection, instanceID: 'team' },
    attempt: 1,
    workflowName: 'deploy-1',
    terms: aGate().terms,
    seals: TEST_SEALS,
    settings: { ...api.services.settings, ttlSecondsAfterCompletion: 60 },
  });
  expect(workflow).toHaveProperty('spec', {
    workflowTemplateRef: { name: 'cleanup' },
    arguments: {
      parameters: [
        { name: 'bucket', value: 'logs' },
        { name: 'region', value: 'eu' },
      ],
    },
  });
  expect(workflow).not.toHaveProperty([
    'metadata',
    'annotations',
    ANNOTATIONS.prefix,
  ]);
  expect(workflow).toMatchObject({
    metadata: {
      labels: {
        'workflows.argoproj.io/controller-instanceid': 'team',
        'workflows.argoproj.io/workflow-template': 'cleanup',
      },
    },
  });
});

const withFields = (fields: Partial<AgentWorkloadSpec['orchestration']>) => ({
  orchestration: { ...orchestration, ...fields },
});
const withValues = (values: Record<string, string>) =>
  withFields({ parameters: { region: 'eu', ...values } });

it.each<[string[], Partial<AgentWorkloadSpec>, Partial<Connection>]>([
  [[], withValues({ prefix: '/Any Thing', bucket: '' }), {}],
  [
    [],
    withValues({ job_id: 'x' }),
    { templates: [{ name: 'cleanup', parameters: ['*'] }] },
  ],
  [['ParameterUnknown'], withValues({ job_id: 'x' }), {}],
  [['ParameterNotInEnum'], withValues({ region: 'moon' }), {}],
  [['ParameterIllegal'], withValues({ prefix: '{{workflow.uid}}' }), {}],
  [['ParameterMissing'], withFields({ parameters: {} }), {}],
  [
    ['ParameterMissing'],
    withFields({ parameters: {} }),
    { templates: [{ name: 'cleanup', parameters: [] }] },
  ],
  [['ParameterUnknown'], { targetPrefix: 'runs' }, {}],
  [['TemplateNotListed'], {}, { templates: [] }],
  [[], {}, { templates: [{ ...ANY, name: 'c*n*p' }] }],
  [['TemplateNotListed'], {}, { templates: [{ ...ANY, name: 'clean*nup' }] }],
  [['TemplateNotListed'], {}, { templates: [{ ...ANY, clusterScope: true }] }],
  [
    ['ParameterUnknown'],
    withValues({ job_id: 'x' }),
    { templates: [ANY, ...connection.templates] },
  ],
  [
    ['ParameterUnknown'],
    withValues({ job_id: 'x' }),
    { templates: [{ name: 'clean*', parameters: ['region'] }, ANY] },
  ],
  [
    ['TemplateNotListed'],
    withFields({
      workflowTemplateRef: { name: 'cleanup', kind: 'ClusterWorkflowTemplate' },
    }),
    {},
  ],
  [['OwnerNotAllowed'], { owner: 'user:default/ada' }, {}],
  [['RequesterUnknown'], {}, { unknownRequester: 'refuse' }],
  [
    ['WorkflowRefNotAllowed'],
    withFields({ workflowRef: { name: 'a', uid: 'b' } }),
    {},
  ],
])(
  'finds %j in an applied workload with %j under %j',
  (codes, spec, config) => {
    const problems = preflight({
      workload: aRun(spec),
      template,
      connection: { ...connection, ...config },
      lookup: () => undefined,
      requester: { kind: 'unknown' },
      settings: { unknownRequester: 'allow' },
    });
    expect(problems.map(({ code }) => code)).toEqual(codes);
  },
);

describe('with a pattern for ClusterWorkflowTemplates', () => {
  const kind = 'ClusterWorkflowTemplate';
  const preview = (pipeline: object) =>
    call('post', '/workloads?dryRun=true', {
      ...LAUNCH,
      name: 'preview',
      pipeline,
    });

  beforeAll(() => {
    api.store.connections.set('demo', {
      ...connection,
      templates: [
        ...connection.templates,
        { name: 'clean*', clusterScope: true, parameters: ['region'] },
      ],
    });
    for (const [name, entrypoint] of [
      ['cleanup', 'main'],
      ['cleanup-steps', undefined],
      ['other', 'main'],
    ])
      api.store.put({
        ...aTemplate({ metadata: { name, namespace: '' } }),
        kind,
        spec: { ...template.spec, entrypoint },
      });
  });
  afterAll(() => {
    api.store.connections.set('demo', connection);
    api.store.connectedClusterTemplates.problem = undefined;
  });

  it('offers those that match and have an entrypoint, with their own parameters', async () => {
    const { body } = await call('get', '/pipelines?namespace=demo');
    expect(body.items).toMatchObject([
      { name: 'cleanup', kind: 'WorkflowTemplate' },
      { name: 'cleanup', kind, parameters: [{ name: 'region' }] },
    ]);
    expect((await preview({ name: 'cleanup', kind })).body.problems).toEqual(
      [],
    );
  });

  it("refuses only them while they can't be read", async () => {
    api.store.connectedClusterTemplates.problem = 'forbidden';
    await preview({ name: 'cleanup', kind }).expect(503);
    await preview({ name: 'clean-cache', kind }).expect(503);
    expect((await preview({ name: 'cleanup' })).body.problems).toEqual([]);
  });
});

const NAMESPACE = { apiVersion: 'v1', kind: 'Namespace' };
const manifests = [{ ...NAMESPACE, metadata: { name: 'later' } }];

it.each([
  ['plan', { manifests }],
  ['apply', { manifests }],
  ['status', { objects: [{ ...NAMESPACE, name: 'demo' }] }],
])(
  "refuses a connection's own Namespace in manifests/%s",
  async (step, sent) => {
    const path = `/clusters/embedded/manifests/${step}`;
    const { status, body } = await call('post', path, sent);
    expect(body.error.message).toContain('is a connected namespace');
    expect(status).toBe(409);
  },
);

it.each([
  ['a pause', { inline: { suspend: { duration: '5' } } }, true],
  ['a gate', { inline: { suspend: {} } }, undefined],
  [
    'a pause whose duration may be empty',
    { inline: { suspend: { duration: '{{workflow.parameters.wait}}' } } },
    undefined,
  ],
  [
    'a template chosen at run time',
    { template: '{{workflow.parameters.step}}' },
    undefined,
  ],
  [
    'a template that it can’t read',
    { templateRef: { name: 'library', template: 'work' } },
    undefined,
  ],
])(
  'tells whether a template with %s is gateless',
  async (_, step, gateless) => {
    const templates = [{ name: 'main', steps: [[{ name: 'only', ...step }]] }];
    api.store.put({ ...template, spec: { entrypoint: 'main', templates } });
    const { items } = (await call('get', '/pipelines')).body;
    api.store.put(template);
    expect(items).toHaveLength(1);
    expect(items[0].gateless).toBe(gateless);
  },
);
