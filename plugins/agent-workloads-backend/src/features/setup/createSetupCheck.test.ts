import {
  ANNOTATIONS,
  ENVIRONMENT_IMAGES,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ServiceUnavailableError } from '@backstage/errors';
import {
  anEnvironment,
  aTemplate,
  InMemoryClusterStore,
} from '../../testUtils';
import { InMemoryObjects } from '../provisioning/__testUtils__/InMemoryObjects';
import { createTestBackend } from '../../testUtils/createTestBackend';
import { createSetupCheck } from './createSetupCheck';
import { aServedSchema } from '../../testUtils/aServedSchema';

const ALL = { includes: () => true };
const SOME = {
  includes: ({ namespace }: { namespace: string }) => namespace !== 'demo',
};

const PROVISIONING = {
  namespaces: ['demo'],
  secrets: {
    shared: { user: 'zoë', password: 'new-password' },
    private: { password: 'new-password' },
  },
  secretNamespaces: { private: ['other'] },
};

function aSetup(namespaces = ['demo'], objects?: InMemoryObjects) {
  const store = new InMemoryClusterStore({ namespaces });
  store.put(anEnvironment());
  const list = jest.fn().mockResolvedValue([]);
  const apiFetch = jest.fn().mockResolvedValue({
    status: 200,
    body: {
      ...aServedSchema(),
      status: { allowed: true, userInfo: { username: 'portal' } },
    },
  });
  const { services } = createTestBackend({
    connection: { store, apiFetch, provisioner: objects },
    bucket: { list, read: jest.fn() },
    config: { provisioning: PROVISIONING },
    settings: { defaultApprovers: ['group:default/gone'] },
  });
  jest
    .spyOn(services.policyHealth, 'read')
    .mockResolvedValue({ engine: 'built-in', healthy: true });
  const expand = jest
    .spyOn(services.members, 'expandToUsers')
    .mockResolvedValue(new Map());
  const setup = createSetupCheck({
    ...services,
    approvalsConfig: { ...services.approvalsConfig, isOAuthEnabled: true },
    config: { ...services.config, unknownKeys: ['default'] },
  });
  return { setup, store, ask: apiFetch, list, expand };
}

it('says why only stops work in a cluster', async () => {
  const { setup, store } = aSetup();
  store.manifestProblem = 'The CRDs are older than the backend';
  expect((await setup(ALL)).sections[1]?.lines).toContainEqual({
    what: 'This backend can manage runs in the cluster',
    healthy: false,
    reason: store.manifestProblem,
  });
});

it('names what does not work', async () => {
  const { setup, list } = aSetup();
  list.mockRejectedValue(new ServiceUnavailableError('S3 does not answer'));
  const { sections } = await setup(ALL, {
    userEntityRef: 'user:default/ada',
    ownershipEntityRefs: [],
    missingClaim: 'interactive',
  });
  const bad = sections.map(({ name, lines }) => [
    name,
    lines.filter(line => !line.healthy).map(({ reason }) => reason),
  ]);
  expect(bad).toEqual([
    [
      '',
      [
        expect.stringContaining('It lacks "interactive"'),
        expect.stringContaining('group:default/gone is not in the catalog'),
        'Not checked: there is no other plugin',
        expect.stringContaining('This key is unknown'),
      ],
    ],
    [
      'embedded',
      [
        'S3 does not answer',
        expect.stringMatching(/^Not checked: .*no provisioner is configured/),
      ],
    ],
  ]);
});

it('warns if the config lets MCP clients decide', async () => {
  const { sections } = await aSetup().setup(ALL);
  expect(sections[0]?.lines).toContainEqual({
    what: 'MCP clients that sign in with OAuth can decide',
    healthy: true,
    warning: true,
    reason: expect.stringContaining('requiredClaim is false'),
  });
});

it('flags an old LiteLLM without a provisioner account, until the environment is updated', async () => {
  const { setup, store } = aSetup();
  const flagged = async () =>
    (await setup(ALL)).sections[1]?.lines.filter(({ what }) =>
      what.startsWith('demo: LiteLLM'),
    );
  const old = anEnvironment({ litellm_url: 'http://litellm.demo.svc:4000' });
  store.put(old);
  expect(await flagged()).toMatchObject([
    { healthy: false, reason: expect.stringContaining('rotate the key') },
  ]);
  const annotations = {
    [ANNOTATIONS.litellmImage]: ENVIRONMENT_IMAGES.litellm,
  };
  store.put({ ...old, metadata: { ...old.metadata, annotations } });
  expect(await flagged()).toEqual([]);
});

it('names the Secrets that no longer match the config, without their values', async () => {
  const objects = new InMemoryObjects();
  const { setup } = aSetup(['demo'], objects);
  const encode = (text: string) => Buffer.from(text).toString('base64');
  for (const [name, source, password] of [
    ['current', 'config:shared', 'new-password'],
    ['generated', 'generate', 'old-password'],
    ['outdated', 'config:shared', 'old-password'],
    ['removed', 'config:gone', 'old-password'],
    ['restricted', 'config:private', 'new-password'],
  ] as const) {
    const annotations = { [ANNOTATIONS.secretSource]: source };
    objects.put({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { namespace: 'demo', name, annotations },
      data: { user: encode('zoë'), password: encode(password) },
    });
  }
  const readLines = async () => (await setup(ALL)).sections[1]?.lines ?? [];
  const lines = await readLines();
  expect(lines.filter(({ what }) => what.includes('match'))).toMatchObject([
    {
      what: "demo: The Secret outdated doesn't match the config",
      reason: expect.stringContaining('secrets.shared in password.'),
      cure: [expect.stringContaining('patch secret outdated')],
    },
    { reason: expect.stringContaining("secrets.gone, which doesn't exist") },
    { reason: expect.stringMatching(/secrets.private, .* isn't allowed/) },
  ]);
  for (const value of ['old-password', 'new-password'])
    for (const text of [value, encode(value)])
      expect(JSON.stringify(lines)).not.toContain(text);

  objects.away('list', 'Secret');
  expect(await readLines()).toContainEqual(
    expect.objectContaining({ what: 'demo: What runs need', unchecked: true }),
  );
});

it('asks the cluster once for all who look at the same time, and again after a repair', async () => {
  const { setup, ask, list } = aSetup();
  list.mockRejectedValueOnce(new ServiceUnavailableError('no answer'));
  const [before] = await Promise.all([setup(ALL), setup(ALL)]);
  const calls = ask.mock.calls.length;
  const after = await setup(ALL);
  expect(ask).toHaveBeenCalledTimes(2 * calls);
  const isHealthy = ({ sections }: typeof before) =>
    sections[1]?.lines.every(({ healthy, unchecked }) => healthy || unchecked);
  expect([before, after].map(isHealthy)).toEqual([false, true]);
});

it.each([
  ['the namespaces in the config', ['demo']],
  ['all namespaces', []],
])('tells people who see only a part of %s no details', async (_, watched) => {
  const { setup, list } = aSetup(watched);
  list.mockRejectedValue(new Error('secret address'));
  const { sections } = await setup(SOME);
  expect(sections[1]).toEqual({
    name: 'embedded',
    lines: [{ what: 'Everything', healthy: false }],
  });
});

it('names a namespace that the portal watches, and that is no environment', async () => {
  const { setup } = aSetup(['demo', 'empty']);
  const { sections } = await setup(ALL);
  const problems = sections[1]?.lines.filter(line => !line.healthy);
  expect(problems?.filter(line => !line.unchecked)).toEqual([
    {
      what: 'empty: Files',
      healthy: false,
      reason: expect.stringContaining('agent-workloads-environment'),
    },
  ]);
});

it('needs no bucket for an environment until one of its pipelines has steps', async () => {
  const { setup, store, expand } = aSetup();
  expand.mockResolvedValue(
    new Map([['group:default/gone', new Set(['user:default/ada'])]]),
  );
  const findLine = async () =>
    (await setup(ALL)).sections[1]?.lines.find(({ what }) =>
      what.includes('demo'),
    );
  store.put({ ...anEnvironment(), data: undefined });
  const spec = {
    entrypoint: 'main',
    templates: [
      { name: 'main', dag: { tasks: [{ name: 'gate', template: 'gate' }] } },
      { name: 'gate', suspend: {} },
    ],
  };
  store.put({ ...aTemplate(), spec });
  expect(await findLine()).toMatchObject({ healthy: true });
  store.put(aTemplate());
  expect(await findLine()).toMatchObject({
    healthy: false,
    reason: expect.stringContaining('names no bucket'),
  });
});

it('says for each environment what runs lack there, with the repair', async () => {
  const { setup } = aSetup(['demo', 'empty'], new InMemoryObjects());
  const { sections } = await setup(ALL);
  const problems = sections[1]?.lines.filter(line => !line.healthy);
  expect(problems).toContainEqual({
    what: 'demo: Required Secrets',
    healthy: false,
    reason: expect.stringContaining('agent-workloads-s3 does not exist'),
    cure: [expect.stringMatching(/^kubectl -n demo create secret/)],
  });
  const here = problems?.filter(({ what }) => what.startsWith('empty: '));
  expect(here).toHaveLength(1);
});

it('reports a missing bucket only after the Job that creates it has ended', async () => {
  const objects = new InMemoryObjects();
  const { setup, list } = aSetup(['demo'], objects);
  list.mockRejectedValue(new Error('NoSuchBucket'));
  const findLine = async () =>
    (await setup(ALL)).sections[1]?.lines.find(
      ({ what }) => what === 'demo: Files',
    );
  const name = 'agent-workloads-prepare';
  const job = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name,
      namespace: 'demo',
      labels: { 'app.kubernetes.io/name': name },
    },
  };
  expect(await findLine()).toMatchObject({ reason: 'NoSuchBucket' });
  objects.put(job);
  expect(await findLine()).toMatchObject({
    unchecked: true,
    reason: expect.stringContaining('still running'),
  });
  objects.put({
    ...job,
    status: { conditions: [{ type: 'Complete', status: 'True' }] },
  });
  expect(await findLine()).toMatchObject({ reason: 'NoSuchBucket' });
});

it('never says that everything works if it could not look', async () => {
  const { setup } = aSetup();
  const { sections } = await setup(SOME);
  expect(sections[1]?.lines).toEqual([
    { what: 'Everything', healthy: false, unchecked: true },
  ]);
});

it('says how many environments it has not checked', async () => {
  const { setup } = aSetup(Array.from({ length: 23 }, (_, at) => `team-${at}`));
  const { sections } = await setup(ALL);
  expect(sections[1]?.lines).toContainEqual(
    expect.objectContaining({ what: '3 more environments', unchecked: true }),
  );
});
