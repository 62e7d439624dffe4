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
import type * as messages from '../../domain/run/masking/RunMessage';
import { reconcile } from '../../reconciler/reconcile';
import { startApi } from '../../wiring/__testUtils__/startApi';

/** Makes the writers put their quotations into a sentence that looks like one without any. */
let mockIsReworded = false;
jest.mock('../../domain/run/masking/RunMessage', (): typeof messages => {
  const actual = jest.requireActual<typeof messages>(
    '../../domain/run/masking/RunMessage',
  );
  return {
    ...actual,
    quote: (words, kind, quotation) => ({
      ...actual.quote(words, kind, quotation),
      ...(mockIsReworded &&
        quotation && { message: `The run was stopped at ${quotation}` }),
    }),
  };
});

/** Every secret ends with this, and none has a known format. */
const MARK = 'Zq81xLw0';
/** No mask knows these. */
const VALUE = 'acme-4711';
const LOG_LINE = 'The ledger is locked';
const KEY = { namespace: 'demo', name: 'deploy' };
const RUN = '/workloads/embedded/demo/deploy';
const SCHEDULE = '/schedules/embedded/demo/deploy';
const GIVEN = {
  'gh-token': `given${MARK}`,
  env: 'production',
  customer: VALUE,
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
const FAILURE = `main: Error (exit code 1): ${PRINTED}. ${LOG_LINE}`;

const toList = (values: Record<string, string>) => ({
  parameters: Object.entries(values).map(([name, value]) => ({ name, value })),
});
const QUESTION = {
  inputs: toList({ note: `output${MARK}` }),
  outputs: {
    parameters: [
      { name: 'note' },
      { name: 'root-password' },
      { name: 'api-key', enum: ['primary', 'secondary'] },
    ].map(output => ({ ...output, valueFrom: { supplied: {} } })),
  },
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
        customer: 'nobody',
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
        {
          name: 'step',
          container: {
            image:
              '{{workflow.parameters.customer}}:{{workflow.parameters.gh-token}}',
          },
        },
        { name: 'gate', suspend: {}, ...QUESTION },
      ],
    },
  });
const template = aDeployment(`default${MARK}`);

let api: Awaited<ReturnType<typeof startApi>>;
const call = (method: 'get' | 'post' | 'patch', path: string, body?: object) =>
  request(api.server)
    [method](`/api/agent-workloads${path}`)
    .set('Authorization', mockCredentials.user.header('user:default/ada'))
    .send(body);

async function settle(): Promise<void> {
  for (let turn = 0; turn < 5; turn += 1)
    await reconcile(api.ports, KEY, new AbortController().signal);
}

async function advance(
  phase: 'Running' | 'Failed',
  changes: Record<string, Partial<ArgoNode>> = {},
): Promise<void> {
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
    ...changes[id],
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
      displayName: `create(0:${VALUE})`,
      ...(phase === 'Failed' && { message: FAILURE }),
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
      ...(phase === 'Failed' && { message: FAILURE, finishedAt: startedAt }),
    },
  });
  await settle();
}

/** Calls every GET route, except the download of a file, which is never changed. Returns those that have this text. */
async function findLeaks(text = MARK): Promise<string[]> {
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
  for (const path of [
    ...paths,
    '/workloads?archived=true',
    '/workloads?withParameters=true',
  ]) {
    const { text: raw, body } = await call('get', path);
    answers[path] = body.dsseEnvelope ? atob(body.dsseEnvelope.payload) : raw;
  }
  for (const archived of [false, true])
    expect(
      (await call('get', `/workloads?q=${text}&archived=${archived}`)).body
        .items,
    ).toEqual([]);
  return Object.keys(answers).filter(name =>
    JSON.stringify(answers[name]).includes(text),
  );
}

function connect(requiredApprovals: number): void {
  api.store.connections.set(
    'demo',
    aConnectedNamespace({
      approvers: ['group:default/risk'],
      requiredApprovals,
      templates: [{ name: '*', parameters: ['*'] }],
      artifacts: { bucket: 'team', prefix: '' },
    }),
  );
}

beforeEach(async () => {
  api = await startApi({ signer: new Signer(generatePrivateKey()) });
  api.store.environments.receive(anEnvironment(), true);
  connect(2);
  api.store.put(template);
  api.artifactStore.put(
    'team',
    'kubeconfig',
    `client-key-data: key${MARK}\ntoken: file${MARK}`,
  );
  jest.spyOn(api.store, 'listEvents').mockResolvedValue([
    {
      metadata: {},
      involvedObject: { kind: 'Workflow' },
      reason: 'WorkflowFailed',
      message: `main: Error (exit code 1): ${LOG_LINE} for ${VALUE}`,
    },
  ]);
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

async function deny(name: string): Promise<void> {
  api.decisions[`agentworkload.${name}`] = { result: AuthorizeResult.DENY };
  await api.forget();
}

describe('for a reader who may not repeat the run', () => {
  const GATE = `${RUN}/attempts/1/gates/approve`;
  beforeEach(() => deny('rerun').then(() => deny('schedule')));

  it('masks the items of a loop wherever a step or a gate is named', async () => {
    const item = `(0:auth-token:item${MARK},tenant:a,password:last${MARK})`;
    const toLooped = (id: string) => ({
      name: `${api.store.workflows.list()[0]?.metadata.name}.${id}${item}`,
      displayName: id + item,
    });
    const loop = { create: toLooped('create'), approve: toLooped('approve') };
    await advance('Running', loop);
    expect(await findLeaks()).toEqual([]);
    const shown = '(0:auth-token:***,tenant:a,password:***)';
    expect(
      (await call('get', `${RUN}/attempts/1/artifacts`)).body.items,
    ).toMatchObject([{ step: `create${shown}` }]);
    expect((await call('get', '/workloads')).body.items).toMatchObject([
      { gates: [{ name: `approve${shown}` }] },
    ]);

    await advance('Failed', loop);
    expect(await findLeaks()).toEqual([`${GATE}/attestation`]);
  }, 60_000);

  it('masks answers, and lets a second approver confirm the masked ones', async () => {
    await advance('Running');
    const answers = {
      note: `Use given${MARK}`,
      'root-password': `correct horse ${MARK}`,
      'api-key': 'primary',
    };
    const shown = { ...answers, note: 'Use ***', 'root-password': '***' };
    const approve = async (user: string, given: object) => {
      const { evidenceDigest } = (await call('get', GATE)).body.gate;
      const { text } = await call('post', `${RUN}/gates/approve/decisions`, {
        decision: 'approve',
        evidenceDigest,
        selection: { answers: given },
      })
        .set('Authorization', mockCredentials.user.header(user))
        .set('Idempotency-Key', user)
        .expect(201);
      await settle();
      return text;
    };
    await approve('user:default/grace', answers);
    expect(await findLeaks()).toEqual([]);
    expect((await call('get', GATE)).body.gate.decisions).toMatchObject([
      { selection: { answers: shown } },
    ]);

    expect(await approve('user:default/linus', shown)).not.toContain(MARK);
    const nodes = api.store.workflows.list()[0]?.status?.nodes;
    expect(nodes?.approve?.outputs).toMatchObject(toList(answers));
    expect(await findLeaks()).toEqual([`${GATE}/attestation`]);
    expect((await call('get', '/gates/decided')).body.items).toMatchObject([
      { answers: shown },
    ]);
  }, 60_000);
});

it.each(['utf8', 'utf16le'] as const)(
  'masks a text in %s for the pages, and keeps its download exact',
  async encoding => {
    const bom = encoding === 'utf8' ? '' : '\ufeff';
    const stored = Buffer.from(
      `${bom}${PRINTED}\ntoken: file${MARK}`,
      encoding,
    );
    api.artifactStore.put('team', 'kubeconfig', stored);
    await advance('Running');
    const file = `${RUN}/attempts/1/nodes/create/artifacts/kubeconfig`;
    const read = async (query: string, range?: string): Promise<Buffer> => {
      const reading = call('get', file + query).responseType('blob');
      return (await (range ? reading.set('Range', range) : reading)).body;
    };
    expect(String(await read('?masked=true'))).toBe(
      'Tried ***, *** and ***\ntoken: ***',
    );
    expect(String(await read('?masked=true', 'bytes=6-12'))).toBe('***, **');
    expect(await read('')).toEqual(stored);
    expect(await read('?download=true')).toEqual(stored);
  },
);

function editStoredSpec(values: Record<string, string>): void {
  const [workload] = api.store.workloads.list();
  if (!workload) throw new Error('There is no run');
  const parameters = { ...GIVEN, ...values };
  const orchestration = { ...workload.spec.orchestration, parameters };
  api.store.put({ ...workload, spec: { ...workload.spec, orchestration } });
}

it('shows no value without the permission for artifacts, even to those who may edit', async () => {
  await deny('artifact.read');
  await advance('Running');
  expect(await findLeaks(VALUE)).toEqual([]);
  await advance('Failed');
  editStoredSpec({ customer: `${VALUE}-b` });
  expect(await findLeaks(VALUE)).toEqual([]);
  const hidden = { orchestration: { parameters: { customer: '***' } } };
  expect((await call('get', RUN)).body.controls.specChanges).toMatchObject(
    hidden,
  );
  const run = await call('post', `${SCHEDULE}/runs`, { generation: 1 }).expect(
    201,
  );
  expect(run.body.spec).toMatchObject(hidden);
}, 60_000);

it('shows no line of a log without the permission for logs', async () => {
  await advance('Running');
  await advance('Failed');
  expect(await findLeaks(LOG_LINE)).toContain(RUN);
  await deny('log.read');
  expect(await findLeaks(LOG_LINE)).toEqual([]);
  expect((await call('get', RUN)).body.message).toContain(
    `Step create(0:${VALUE}): *** (hidden)`,
  );
}, 60_000);

it('shows the messages that quote nothing to everybody, also without stored kinds', async () => {
  await deny('log.read');
  await deny('artifact.read');
  const expectWholeMessages = async (start: string) => {
    const stored = api.store.workloads.get(KEY);
    if (!stored?.status) throw new Error('There is no run');
    const { messageKinds, ...old } = stored.status;
    expect(messageKinds).not.toHaveLength(0);
    expect(old.message).toContain(start);
    for (const status of [stored.status, old]) {
      api.store.put({ ...stored, status });
      expect((await call('get', RUN)).body).toMatchObject({
        message: old.message,
        conditions: expect.arrayContaining(
          // That one quotes the tightened terms.
          old.conditions?.filter(({ type }) => type !== 'Accepted') ?? [],
        ),
      });
      expect((await call('get', `${RUN}/attempts/1`)).body.message).toBe(
        old.message,
      );
    }
  };
  await expectWholeMessages('Argo has not started the run');
  await advance('Running');
  await expectWholeMessages('Gate approve waits for');
  await call('post', `${RUN}/stop`, { attempt: 1, strategy: 'Stop' }).expect(
    200,
  );
  await settle();
  await expectWholeMessages('asked to stop the run');
  await advance('Failed');
  await expectWholeMessages('Stopped by user:default/ada');
}, 60_000);

describe('after our messages are reworded', () => {
  beforeEach(() => {
    mockIsReworded = true;
  });
  afterEach(() => {
    mockIsReworded = false;
  });

  it('still shows no line of a log', async () => {
    await advance('Running');
    await advance('Failed');
    expect((await call('get', RUN)).body.message).toMatch(
      new RegExp(`^The run was stopped at .*${LOG_LINE}`),
    );
    await deny('log.read');
    expect(await findLeaks(LOG_LINE)).toEqual([]);
    expect(await findLeaks('messageKinds')).toEqual([]);
    for (const path of [RUN, `${RUN}/attempts/1`])
      expect((await call('get', path)).body.message).toBe(
        `Step create(0:${VALUE}): *** (hidden)`,
      );
    expect(JSON.stringify(api.store.events)).not.toContain(LOG_LINE);
    await deny('artifact.read');
    expect(await findLeaks(VALUE)).toEqual([]);
  }, 60_000);

  it('still shows why a step is blocked only with the permission for values', async () => {
    const message = `No tag ${VALUE}`;
    await advance('Running', {
      create: { phase: 'Pending', message, finishedAt: undefined },
    });
    await deny('log.read');
    expect((await call('get', RUN)).body.blocked).toBe(
      `The run was stopped at ${message}`,
    );
    await deny('artifact.read');
    expect((await call('get', RUN)).body.blocked).toBe(
      'Step create(0:***) can’t start: *** (hidden)',
    );
    expect(await findLeaks(VALUE)).toEqual([]);
  }, 60_000);

  it('masks the secrets in the stored text', async () => {
    await advance('Failed', {
      create: { displayName: `create(0:given${MARK})` },
    });
    expect(api.store.workloads.get(KEY)?.status?.messageKinds).toMatchObject([
      { kind: 'Log', unquoted: 'Step create(0:***)' },
    ]);
  });
});

it('keeps the hidden values that a form sends back', async () => {
  await advance('Failed');
  await deny('artifact.read');
  const { spec, controls } = (await call('get', RUN)).body;
  const parameters = { ...spec.orchestration.parameters, env: 'staging' };
  await call('post', `${RUN}/run-again`, {
    attempt: 1,
    specDigest: controls.specDigest,
    changes: { parameters },
  }).expect(200);
  const change = {
    generation: 1,
    timing: TIMING,
    launch: { ...LAUNCH, parameters },
  };
  api.store.put({
    ...template,
    metadata: { ...template.metadata, name: 'echo' },
  });
  const moved = await call('patch', SCHEDULE, {
    ...change,
    launch: { ...change.launch, pipeline: { name: 'echo' } },
  });
  expect(moved.body.error?.message).toContain('gh-token has "***"');
  await call('patch', SCHEDULE, change).expect(200);
  const expected = { ...GIVEN, env: 'staging' };
  expect(api.store.workloads.get(KEY)?.status?.runRequests).toMatchObject([
    { changes: { parameters: expected } },
  ]);
  const schedule = await api.store.schedules.read(KEY);
  expect(schedule?.spec.workloadTemplate.spec.orchestration.parameters).toEqual(
    expected,
  );
});

it('refuses a mask in a launch, a schedule and a rerun, and warns of other asterisks', async () => {
  await advance('Failed');
  const { specDigest } = (await call('get', RUN)).body.controls;
  const parameters = { 'db-password': '***', dsn: 'postgres://shop:***@db' };
  const launch = { ...LAUNCH, name: 'copy', parameters };
  for (const [path, body] of Object.entries({
    '/workloads': launch,
    '/schedules': { launch, timing: TIMING },
    [`${RUN}/run-again`]: { attempt: 1, specDigest, changes: { parameters } },
  }))
    expect((await call('post', path, body)).body.error?.message).toMatch(
      /db-password has "\*\*\*" in place of a secret.*dsn has/,
    );
  const { body } = await call('post', '/workloads', {
    ...launch,
    parameters: { env: '*** new ***' },
  }).expect(201);
  expect(body.warnings).toContainEqual(
    expect.stringContaining('env contains "***"'),
  );
});
