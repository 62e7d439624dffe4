import { Readable } from 'node:stream';
import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import {
  generatePrivateKey,
  Signer,
} from '../../../features/attestation/Signer';
import { listOperations } from '../../../schema/__testUtils__/listOperations';
import { anEnvironment, aTemplate } from '../../../testUtils';
import { aConnectedNamespace } from '../../../testUtils/aConnectedNamespace';
import type { ArgoNode, Workflow } from '../../domain/argo/types';
import { reconcile } from '../../reconciler/reconcile';
import { startApi } from '../../wiring/__testUtils__/startApi';

/** Every secret ends with this, and none has a known format. */
const MARK = 'Zq81xLw0';
const KEY = { namespace: 'demo', name: 'deploy' };
const RUN = '/workloads/embedded/demo/deploy';
const SCHEDULE = '/schedules/embedded/demo/deploy';
const GIVEN = {
  'gh-token': `given${MARK}`,
  env: 'production',
  'rotate-token': 'true',
};
const LAUNCH = {
  ...KEY,
  cluster: 'embedded',
  objective: 'Deploy',
  pipeline: { name: 'deploy' },
  parameters: GIVEN,
};
const TIMING = { schedule: '0 3 * * *', timeZone: 'UTC' };
const PRINTED = `Tried given${MARK}, default${MARK} and output${MARK}`;

const toList = (values: Record<string, string>) => ({
  parameters: Object.entries(values).map(([name, value]) => ({ name, value })),
});
const QUESTION = {
  inputs: toList({ note: `output${MARK}` }),
  outputs: { parameters: [{ name: 'note', valueFrom: { supplied: {} } }] },
};
const aDeployment = (password: string, given = {}) =>
  aTemplate({
    metadata: { name: 'deploy', labels: {} },
    spec: {
      entrypoint: 'main',
      arguments: toList({
        'db-password': password,
        dsn: `password=${password}`,
        'gh-token': '',
        env: 'staging',
        'rotate-token': 'false',
        ...given,
      }),
      templates: [
        {
          name: 'main',
          dag: {
            tasks: [
              { name: 'create', template: 'step' },
              { name: 'approve', template: 'gate', depends: 'create' },
              {
                name: 'apply',
                template: 'step',
                depends: 'approve',
                when: "'{{workflow.parameters.dsn}}' =~ '{{tasks.approve.outputs.parameters.note}}'",
              },
            ],
          },
        },
        { name: 'step', container: { image: 'busybox' } },
        { name: 'gate', suspend: {}, ...QUESTION },
      ],
    },
  });
const template = aDeployment(`default${MARK}`);

let api: Awaited<ReturnType<typeof startApi>>;
const call = (method: 'get' | 'post', path: string, body?: object) =>
  request(api.server)
    [method](`/api/agent-workloads${path}`)
    .set('Authorization', mockCredentials.user.header('user:default/ada'))
    .send(body);

async function settle(): Promise<void> {
  for (let turn = 0; turn < 5; turn += 1)
    await reconcile(api.ports, KEY, new AbortController().signal);
}

async function advance(phase: 'Running' | 'Failed'): Promise<void> {
  const workflow = api.store.workflows.list()[0] as Workflow;
  const { name } = workflow.metadata;
  const startedAt = '2026-11-23T12:10:00Z';
  const node = (id: string, fields: Partial<ArgoNode>): ArgoNode => ({
    id,
    name: `${name}.${id}`,
    displayName: id,
    boundaryID: name,
    type: 'Pod',
    templateName: 'step',
    phase,
    startedAt,
    ...fields,
  });
  const nodes = {
    [name]: node(name, {
      name,
      type: 'DAG',
      templateName: 'main',
      boundaryID: undefined,
      children: ['create'],
    }),
    create: node('create', {
      phase: phase === 'Running' ? 'Succeeded' : phase,
      finishedAt: startedAt,
      message: PRINTED,
      children: ['approve'],
      inputs: toList({ args: `-p default${MARK}` }),
      outputs: {
        ...toList({ 'admin-password': `output${MARK}` }),
        result: PRINTED,
        artifacts: [{ name: 'kubeconfig', s3: { key: 'kubeconfig' } }],
      },
    }),
    approve: node('approve', {
      type: 'Suspend',
      templateName: 'gate',
      ...QUESTION,
    }),
  };
  api.store.put<Workflow>({
    ...workflow,
    status: {
      phase,
      startedAt,
      nodes,
      storedWorkflowTemplateSpec: aDeployment(`default${MARK}`, GIVEN).spec,
      ...(phase === 'Failed' && { message: PRINTED, finishedAt: startedAt }),
    },
  });
  await settle();
}

/** Calls every GET route, except the download of a file, which is never changed. Returns those that have a secret. */
async function findLeaks(): Promise<string[]> {
  const values: Record<string, string> = {
    ...KEY,
    cluster: 'embedded',
    attempt: '1',
    nodeId: 'approve',
  };
  const paths = listOperations()
    .filter(
      ({ method, path }) => method === 'get' && !path.endsWith('{artifact}'),
    )
    .map(({ path }) =>
      path
        .replace('nodes/{nodeId}', 'nodes/create')
        .replace(/{(\w+)}/g, (_, name: string) => values[name] ?? 'none'),
    );
  const answers: Record<string, unknown> = {
    action: await api.actionsRegistry.invoke({
      id: 'test:get-workload',
      input: { ...KEY, cluster: 'embedded' },
      credentials: mockCredentials.user('user:default/ada'),
    }),
    sent: [api.notifications.send, api.events.publish, api.signals.publish].map(
      ({ mock }) => mock.calls,
    ),
  };
  for (const path of [...paths, '/workloads?archived=true']) {
    const { text, body } = await call('get', path);
    answers[path] = body.dsseEnvelope ? atob(body.dsseEnvelope.payload) : text;
  }
  for (const archived of [false, true])
    expect(
      (await call('get', `/workloads?q=${MARK}&archived=${archived}`)).body
        .items,
    ).toEqual([]);
  return Object.keys(answers).filter(name =>
    JSON.stringify(answers[name]).includes(MARK),
  );
}

beforeEach(async () => {
  api = await startApi({ signer: new Signer(generatePrivateKey()) });
  api.store.environments.receive(anEnvironment(), true);
  api.store.connections.set(
    'demo',
    aConnectedNamespace({
      approvers: ['group:default/risk'],
      templates: [{ name: 'deploy', parameters: ['*'] }],
      artifacts: { bucket: 'team', prefix: '' },
    }),
  );
  api.store.put(template);
  api.artifactStore.put(
    'team',
    'kubeconfig',
    `client-key-data: key${MARK}\ntoken: file${MARK}`,
  );
  jest
    .spyOn(api.store, 'openPodLog')
    .mockImplementation(async () => Readable.from([Buffer.from(PRINTED)]));
  await call('post', '/workloads', LAUNCH).expect(201);
  await call('post', '/schedules', { launch: LAUNCH, timing: TIMING }).expect(
    201,
  );
  await settle();
});
afterEach(() => api.stop());

it('gives secrets only to those whose form sends them back, also after disconnecting', async () => {
  expect((await findLeaks()).sort()).toEqual([SCHEDULE, RUN]);
  for (const name of ['agentworkload.rerun', 'agentworkload.schedule'])
    api.decisions[name] = { result: AuthorizeResult.DENY };
  await api.forget();
  await advance('Running');
  api.store.put(aDeployment(`rotated${MARK}`));
  expect(await findLeaks()).toEqual([]);
  expect((await call('get', RUN)).body.spec.orchestration.parameters).toEqual({
    ...GIVEN,
    'gh-token': '***',
  });
  expect(
    (await call('get', `${RUN}/attempts/1/gates/approve`)).body.context,
  ).toMatchObject({
    parameters: expect.arrayContaining(
      toList({ ...GIVEN, 'gh-token': '***' }).parameters,
    ),
    files: [{ text: 'client-key-data: ***\ntoken: ***' }],
  });
  expect((await call('get', `${RUN}/attempts/1/nodes/create/log`)).text).toBe(
    'Tried ***, *** and ***',
  );

  api.store.connections.delete('demo');
  await advance('Failed');
  expect((await call('get', RUN)).body.message).toContain('Tried ***');
  expect(await findLeaks()).toEqual([]);
  for (const workflow of api.store.workflows.list())
    api.store.workflows.receive(workflow, true);
  expect(await findLeaks()).toEqual([]);
  for (const workload of api.store.workloads.list())
    api.store.workloads.receive(workload, true);
  jest.spyOn(api.store, 'readWorkload').mockResolvedValue(undefined);
  expect((await call('get', RUN)).body.archived).toBe(true);
  await call('get', `${RUN}/attempts/1/gates/approve/attestation`).expect(200);
  expect(await findLeaks()).toEqual([]);
}, 60_000);

it('refuses a mask in a launch, a schedule and a rerun, and warns of other asterisks', async () => {
  await advance('Failed');
  const { specDigest } = (await call('get', RUN)).body.controls;
  const parameters = { 'gh-token': '***', dsn: 'postgres://shop:***@db' };
  const launch = { ...LAUNCH, name: 'copy', parameters };
  for (const [path, body] of Object.entries({
    '/workloads': launch,
    '/schedules': { launch, timing: TIMING },
    [`${RUN}/run-again`]: { attempt: 1, specDigest, changes: { parameters } },
  }))
    expect((await call('post', path, body)).body.error?.message).toMatch(
      /gh-token has "\*\*\*" in place of a secret.*dsn has/,
    );
  const { body } = await call('post', '/workloads', {
    ...launch,
    parameters: { env: '*** new ***' },
  }).expect(201);
  expect(body.warnings).toContainEqual(
    expect.stringContaining('env contains "***"'),
  );
});
