import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import { readWorkflow } from '../../core/domain/run/readWorkflow';
import {
  checkIsolation,
  findIsolatedSteps,
} from '../../core/reconciler/checkIsolation';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import { anEnvironment, aTemplate, aWorkflow, NODE_IDS } from '../../testUtils';
import { describeUntestedIsolation } from './checkNetwork';
import { checkNetworkSetup } from './checkNetworkSetup';
import { createApiServerMonitor } from './createApiServerMonitor';
import { pruneTrials } from './pruneTrials';
import { readEnvironmentNetwork } from './readEnvironmentNetwork';
import { RUN_KINDS } from '../../core/domain/run/runKind';

const STEPS = ['storage', 'listener', 'blocked', 'allowed'];
const LEGACY = { 'agent-workloads.io/environment': 'true' };
const STRICT = {
  ...LEGACY,
  'agent-workloads.io/network-rules': 'strict',
  'agent-workloads.io/require-trial': 'true',
};
const { metadata } = anEnvironment();
const aPolicy = (
  cidr: string,
  { name = 'runs-to-api-server', generation = 1, matchLabels = {} } = {},
) => ({
  metadata: { ...metadata, name, uid: name, generation },
  spec: {
    podSelector: { matchLabels },
    policyTypes: ['Egress'],
    egress: [{ to: [{ ipBlock: { cidr } }] }],
  },
});

let api: Awaited<ReturnType<typeof startApi>>;
const post = (path: string, body?: object) =>
  request(api.server).post(`/api/agent-workloads${path}`).send(body);
const environment = () => `/environments/${api.store.name}/demo`;
const start = () => post(`${environment()}/trial`);
const read = async () =>
  (
    await request(api.server)
      .get(`/api/agent-workloads${environment()}/trial`)
      .expect(200)
  ).body;

beforeEach(async () => {
  api = await startApi();
  api.store.put(
    aTemplate({
      metadata: { name: 'agent-workloads-trial', labels: {} },
      spec: { templates: STEPS.map(name => ({ name })) },
    }),
  );
  api.store.put({
    ...anEnvironment(),
    metadata: {
      ...metadata,
      labels: { 'app.kubernetes.io/part-of': 'agent-workloads' },
      annotations: { 'agent-workloads.io/owner': 'group:default/risk' },
    },
  });
  api.store.network.labels = STRICT;
  api.store.network.policies = [aPolicy('10.0.0.5/32')];
  api.store.network.apiServer = { addresses: ['10.0.0.5'], ports: [443] };
});
afterEach(() => api.stop());

/** Starts a trial, plays Argo's part, and lets the backend find the outcome by itself. */
async function runTrial({
  failing = '',
  steps = STEPS,
  podPrefix = '',
  writesFile = true,
  nodes = {},
} = {}) {
  await start().expect(200);
  const [workflow] = api.store.workflows.list();
  if (!workflow) throw new Error('No Workflow was created');
  const { name, uid } = workflow.metadata;
  const finishedAt = api.clock.now().toISOString();
  api.store.put({
    ...workflow,
    status: { phase: 'Succeeded', finishedAt, nodes },
  });
  api.store.network.pods = steps.map(step => ({
    metadata: {
      ...metadata,
      name: `${podPrefix}${name}-${step}`,
      labels: { 'agent-workloads.io/trial': step },
    },
    status: { phase: step === failing ? 'Failed' : 'Succeeded' },
  }));
  if (writesFile)
    api.artifactStore.put(
      'artifacts',
      'agent-workloads-trial/demo/executor.txt',
      uid,
    );
  await api.clock.advance(5_000);
  return read();
}

/** What the policy would be told about a run whose step `dom` has these labels. */
function checkRun({
  createdAt = api.clock.now().toISOString(),
  labels = {},
  model = ['dom'],
} = {}) {
  const run = {
    ...readWorkflow(aWorkflow('waiting'), {
      kind: RUN_KINDS.environment,
      prefix: 'runs/',
    }),
    createdAt,
    networkAccess: {
      internet: new Set<string>(),
      model: new Set(model),
      podLabels: [{ template: 'dom', labels }],
    },
  };
  return checkIsolation(
    api.ports,
    run.namespace,
    findIsolatedSteps(run, NODE_IDS.gate),
  );
}

describe('a new environment', () => {
  it('is isolated only for runs that start after a passed trial', async () => {
    expect(await checkRun()).toContain('Test this environment');
    expect(await checkRun({ model: [] })).toBeUndefined();
    expect(await runTrial()).toMatchObject({ state: 'Succeeded' });
    expect(api.store.workflows.list()).toEqual([]);
    expect(await checkRun()).toBeUndefined();
    expect(await checkRun({ createdAt: '2026-11-23T12:00:00Z' })).toContain(
      'started before',
    );
  });

  it("stays isolated through a trial that can't tell, but not through one that reaches the listener", async () => {
    await runTrial();
    await runTrial({ failing: 'storage' });
    expect(await checkRun()).toBeUndefined();
    await runTrial({ failing: 'blocked' });
    expect(await checkRun()).toContain('No trial run');
  });

  it('needs another trial after its rules were edited and restored', async () => {
    await runTrial();
    api.store.network.policies = [aPolicy('10.0.0.5/32', { generation: 3 })];
    expect(await checkRun()).toContain('rules changed');
  });

  it("isn't isolated for a step whose labels match an open rule", async () => {
    const labels = { 'app.kubernetes.io/name': 'litellm' };
    api.store.network.policies.push(
      aPolicy('0.0.0.0/1', { name: 'litellm', matchLabels: labels }),
    );
    await runTrial();
    expect(await checkRun()).toBeUndefined();
    expect(await checkRun({ labels })).toContain('litellm is open');
  });

  it("isn't isolated while its rules can't be read", async () => {
    await runTrial();
    api.store.network.listPolicies = () =>
      Promise.reject(new Error('Forbidden'));
    expect(await checkRun()).toContain("couldn't be checked: Forbidden");
  });

  it.each([
    ["somebody else's pods", { podPrefix: 'mine-' }],
    ['a deleted listener', { steps: ['storage', 'blocked', 'allowed'] }],
  ])('gets no proof from %s', async (_, trial) => {
    expect(await runTrial(trial)).toMatchObject({ state: 'Failed' });
    expect(await checkRun()).toContain('No trial run');
  });
});

it('an existing environment keeps its verdicts, and Setup offers the new rules', async () => {
  api.store.network.labels = LEGACY;
  api.store.network.policies = [aPolicy('0.0.0.0/0')];
  expect(await checkRun()).toBeUndefined();
  expect(
    await checkNetworkSetup(api.services, api.store, 'demo'),
  ).toMatchObject([
    {
      healthy: true,
      warning: true,
      reason: expect.stringContaining('Use the new network rules'),
    },
  ]);
});

describe("after the platform's key has changed", () => {
  const name = 'agent-workloads-s3';
  const get = async (path: string) =>
    (await request(api.server).get(`/api/agent-workloads${path}`).expect(200))
      .body;
  const listFindings = async () =>
    (await get(environment())).checks.filter(({ what }: { what: string }) =>
      what.includes('old key'),
    );
  const setKey = (secretkey: string) =>
    Object.assign(api.services.config.provisioning, {
      secrets: { s3: { secretkey } },
      sharedServices: [
        {
          cluster: api.store.name,
          values: {
            s3Endpoint: 'https://s3.example',
            secrets: { s3: 'config:s3' },
          },
        },
      ],
    });
  beforeEach(async () => {
    api.store.put(anEnvironment({ s3_endpoint: 'https://s3.example' }));
    setKey('old-value');
    await runTrial();
    setKey('new-value');
  });

  it('says what to do until a trial passes, without a value or its digest', async () => {
    const answers = [
      await read(),
      await get('/environments'),
      await listFindings(),
    ];
    expect(answers).toMatchObject([
      { state: 'NotRun', isExpired: true },
      { items: [{ untestedSecrets: [name] }] },
      [{ healthy: false, reason: expect.stringContaining('secrets.s3') }],
    ]);
    expect(JSON.stringify(answers)).not.toMatch(/-value|[0-9a-f]{64}/);
    await runTrial({ failing: 'storage' });
    expect(await listFindings()).toHaveLength(1);
    expect(await runTrial()).toMatchObject({ state: 'Succeeded' });
    expect(await listFindings()).toEqual([]);
  });

  it("doesn't apply the trial to a later environment of the same name", async () => {
    await api.clock.jump(60_000);
    const later = anEnvironment({ s3_endpoint: 'https://s3.example' });
    const creationTimestamp = api.clock.now().toISOString();
    api.store.put({
      ...later,
      metadata: { ...later.metadata, uid: 'new', creationTimestamp },
    });
    const { items } = await get('/environments');
    expect(items).toHaveLength(1);
    expect(items[0]).not.toHaveProperty('untestedSecrets');
  });

  it('keeps the trial of an environment with its own server', async () => {
    api.store.put(anEnvironment({ s3_endpoint: 'https://own.example' }));
    await runTrial();
    setKey('newer-value');
    expect(await read()).toMatchObject({ state: 'Succeeded' });
  });

  it('warns of a trial that recorded no keys', async () => {
    const { trials } = api.services;
    for (const [uid, record] of await trials.list())
      await trials.save(uid, {
        ...record,
        version: record.version + 1,
        testedKeys: undefined,
      });
    expect(await read()).toMatchObject({ isExpired: true });
    expect(await listFindings()).toMatchObject([{ warning: true }]);
  });
});

describe('a trial run', () => {
  it.each(['template-version', 'platform-values', 'secret-digests'])(
    'no longer counts as passed after an update of %s',
    async name => {
      api.store.put(anEnvironment());
      await runTrial();
      const annotations = {
        ...metadata.annotations,
        [`agent-workloads.io/${name}`]: '{}',
      };
      api.store.put({
        ...anEnvironment(),
        metadata: { ...metadata, annotations },
      });
      expect(await read()).toMatchObject({ state: 'NotRun', isExpired: true });
      expect(await runTrial()).toMatchObject({ state: 'Succeeded' });
    },
  );

  it('fails if the backend reads only the file of an earlier one', async () => {
    await runTrial();
    const { checks } = await runTrial({ writesFile: false });
    expect(checks.at(-1).reason).toContain('agentWorkloads.artifacts');
  });

  it.each([
    ['leave runAsUser out', 'omitUserIds'],
    ['wait needs a read-only root', 'executor.securityContext'],
    ['the image quay.io/argoproj/argoexec is not ours', "executor's image"],
  ])('names the setting for the admission rule "%s"', async (rule, setting) => {
    const message = `pods "a" is forbidden: ValidatingAdmissionPolicy 'uid' with binding 'uid' denied request: ${rule}`;
    const node = {
      type: 'Pod',
      templateName: 'storage',
      phase: 'Error',
      message,
    };
    const { checks } = await runTrial({ steps: [], nodes: { node } });
    expect(checks.at(-1).reason).toMatch(
      new RegExp(`policy uid refuses.*${setting}`),
    );
  });

  it('names omitUserIds on a cluster that assigns no user IDs', async () => {
    const message =
      'CreateContainerConfigError: container has runAsNonRoot and image will run as root';
    const node = { type: 'Pod', templateName: 'storage', message };
    const { checks } = await runTrial({ steps: [], nodes: { node } });
    expect(checks.at(-1).reason).toContain('Set omitUserIds only on');
  });

  it('is forgotten only once its namespace is known to be gone', async () => {
    const { network } = api.store;
    const listKept = async () => {
      await pruneTrials(api.services);
      return [...(await api.services.trials.list()).keys()];
    };
    await runTrial();
    network.namespaceUid = 'recreated';
    await runTrial();
    expect(await listKept()).toEqual(['recreated']);
    network.readNamespace = () => Promise.reject(new Error('Forbidden'));
    expect(await listKept()).toEqual(['recreated']);
    network.readNamespace = async () => undefined;
    expect(await listKept()).toEqual([]);
  });

  it('exists once, however many callers start one', async () => {
    await Promise.all([
      start().expect(200),
      start().expect(200),
      start().expect(200),
    ]);
    expect(api.store.workflows.list()).toHaveLength(1);
  });

  it('is ended and refused by an emergency stop', async () => {
    await start().expect(200);
    await post('/emergency-stops', { scope: {}, reason: 'Incident' }).expect(
      201,
    );
    await start().expect(409);
    expect(await read()).toMatchObject({ state: 'Failed' });
    expect(api.store.workflows.list()).toEqual([]);
  });

  it("can't be replaced by somebody who may only apply pipelines", async () => {
    api.decisions['agentworkload.manifest.apply'] = {
      result: AuthorizeResult.DENY,
    };
    const manifests = [
      aTemplate({ metadata: { name: 'agent-workloads-trial' } }),
    ];
    const { body } = await post(`/clusters/${api.store.name}/manifests/apply`, {
      manifests,
    }).expect(403);
    expect(body.error.message).toContain('agentworkload.manifest.apply');
  });
});

it.each([
  ['a new environment', {}, 'legacy', 'strict', true],
  ['an existing one', LEGACY, undefined, 'legacy', false],
  ['one that switches', LEGACY, 'strict', 'strict', false],
  ['one that tries to switch back', STRICT, 'legacy', 'strict', true],
])(
  'chooses the rules of %s',
  async (_, labels, asked, networkRules, requireTrial) => {
    api.store.network.labels = labels;
    const { body } = await post(`${environment()}/network-preview`, {
      values: { networkRules: asked, requireTrial: false },
    });
    expect(body.values).toEqual({
      networkRules,
      requireTrial,
      discoveredApiServer: { cidrs: ['10.0.0.5/32'], ports: [443] },
    });
  },
);

it('reports an API server that has moved, and tells the owner once in plain text', async () => {
  createApiServerMonitor(api.services, api.store).start();
  await api.clock.advance(30_000);
  api.store.network.apiServer.addresses.push('fd00:100::6');
  const reason = expect.stringContaining('is at fd00:100::6 port 443');
  expect((await read()).network[0]).toMatchObject({ healthy: false, reason });
  await api.clock.advance(30_000);
  await api.clock.advance(30_000);
  expect(api.notifications.send.mock.calls).toMatchObject([
    [
      {
        recipients: { entityRef: 'group:default/risk' },
        payload: {
          topic: 'run-result',
          // Slack would show `:100:` as an emoji.
          description: expect.stringContaining(
            'is at fd00:\u2060100::6 port 443',
          ),
        },
      },
    ],
  ]);
});

it.each([
  ['visual-analysis', true, { note: true }],
  ['visual-analysis', false, { warning: true }],
  ['change-component', true, { warning: true }],
])(
  'says that %s has untested isolation (embedded: %s) with %j',
  async (name, isEmbedded, kind) => {
    api.store.put(aTemplate({ metadata: { name } }));
    api.store.network.isEmbedded = async () => isEmbedded;
    const network = await readEnvironmentNetwork(api.store, 'demo');
    const { note, warning } = await describeUntestedIsolation(network);
    expect({ note, warning }).toEqual(kind);
  },
);
