import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import type { ConfigMap } from '../../../core/kube/ClusterStore';
import type { WorkflowTemplate } from '../../../core/domain/argo/types';
import { readParameterRanges } from '../../../core/domain/pipeline/parameterRanges';
import { aTemplate, aWorkflow, InMemoryClusterStore } from '../../../testUtils';
import { InMemoryObjects, refusal } from '../__testUtils__/InMemoryObjects';
import { checkEnvironment } from './checkEnvironment';
import { runPrepareJob } from './prepareJob';

const ROOT = join(__dirname, '../../../../../..');
const NS = 'team-market-research';
const KEYS = {
  s3: ['accesskey', 'secretkey'],
  postgres: ['username', 'password'],
  litellm: ['api_key'],
};

let manifests: KubeObject[];
beforeAll(() => {
  const folder = mkdtempSync(join(tmpdir(), 'environment-'));
  execFileSync(process.execPath, [
    join(ROOT, 'scripts/render-environment.js'),
    join(ROOT, 'templates/pipeline-environment/values.example.yaml'),
    folder,
  ]);
  manifests = readdirSync(folder)
    .filter(file => file.endsWith('.yaml') && file !== 'kustomization.yaml')
    .flatMap(file =>
      parseAllDocuments(readFileSync(join(folder, file), 'utf8')).map(each =>
        each.toJSON(),
      ),
    );
  rmSync(folder, { recursive: true });
});

const ended = (type: string, message?: string) => ({
  type,
  status: 'True',
  message,
  lastTransitionTime: '2026-11-23T12:34:56Z',
});
const jobOf = ({ stored }: InMemoryObjects) =>
  [...stored.values()].find(({ kind }) => kind === 'Job')!;

/** The shipped environment, as the template makes it. */
function anEnvironment() {
  const objects = new InMemoryObjects();
  const store = new InMemoryClusterStore({ namespaces: [NS] });
  for (const manifest of manifests) {
    const metadata = { ...manifest.metadata, namespace: NS };
    const stored = objects.put({ ...manifest, metadata });
    if (stored.kind === 'WorkflowTemplate')
      store.put(stored as unknown as WorkflowTemplate);
    if (stored.metadata.name === 'agent-workloads-environment')
      store.put(stored as unknown as ConfigMap);
  }
  for (const [name, keys] of Object.entries(KEYS))
    objects.put({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: `agent-workloads-${name}`, namespace: NS },
      data: Object.fromEntries(keys.map(key => [key, 'dG9wLXNlY3JldA=='])),
    });
  const job = jobOf(objects);
  objects.put({ ...job, status: { conditions: [ended('Complete')] } });
  const check = () => checkEnvironment(objects, NS, store);
  const problems = async () =>
    (await check()).filter(({ healthy }) => !healthy);
  const drop = (kind: string, name: string) =>
    objects.stored.delete(`${kind}/${NS}/${name}`);
  return { objects, store, check, problems, drop };
}

/** The command works also if the object exists. */
const APPLY = ' --dry-run=client -o yaml | kubectl apply -f -';

it('finds nothing wrong with the environment of the template, and says when the Job checked its services', async () => {
  const lines = await anEnvironment().check();
  expect(lines.filter(({ healthy }) => !healthy)).toEqual([]);
  expect(lines.at(-1)?.reason).toBe('Checked 2026-11-23T12:34:56Z');
});

it('names parts of the template that somebody has deleted', async () => {
  const { problems, drop } = anEnvironment();
  drop('NetworkPolicy', 'default-deny');
  drop('ResourceQuota', 'agent-workloads');
  expect((await problems()).map(({ reason }) => reason?.split(',')[0])).toEqual(
    [
      'The NetworkPolicy default-deny does not exist',
      'The ResourceQuota agent-workloads does not exist',
    ],
  );
});

it.each([true, false])(
  'names a pipeline that needs a model which the environment lacks, and not the Secret. It exists: %s',
  async hasSecret => {
    const { store, problems, drop } = anEnvironment();
    for (const own of store.environments.list())
      store.put({ ...own, data: { ...own.data, litellm_url: '' } });
    if (!hasSecret) drop('Secret', 'agent-workloads-litellm');
    expect(await problems()).toMatchObject([
      {
        reason: expect.stringMatching(
          /^The pipeline visual-analysis-template uses the environment's model, but the environment has none/,
        ),
      },
    ]);
  },
);

it("counts Argo's container against the quota", async () => {
  const { objects, problems } = anEnvironment();
  objects.put({
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: { name: 'agent-workloads', namespace: NS },
    spec: { hard: { 'limits.cpu': '2', pods: '1' } },
  });
  expect((await problems()).map(({ reason }) => reason)).toEqual([
    expect.stringContaining(
      "(limits.cpu: 2 needed besides Argo's container, 2 left)",
    ),
  ]);
});

it('enforces each range that a parameter of the shipped pipeline states', () => {
  const { store } = anEnvironment();
  const stated = store.templates.list(NS).flatMap(template =>
    (template.spec.arguments?.parameters ?? []).flatMap(
      ({ name, description = '' }) => {
        const [, min, max] = /\((\d+) to (\d+)\)/.exec(description) ?? [];
        const range = readParameterRanges(template)?.get(name);
        return min ? { range, minimum: Number(min), maximum: Number(max) } : [];
      },
    ),
  );
  expect(stated).toHaveLength(4);
  for (const { range, ...expected } of stated) expect(range).toEqual(expected);
});

it('names a missing pull Secret', async () => {
  const { objects, problems } = anEnvironment();
  const template = { spec: { imagePullSecrets: [{ name: 'registry' }] } };
  objects.put({ ...jobOf(objects), spec: { template } });
  expect(await problems()).toMatchObject([
    { cure: [expect.stringContaining('secret docker-registry registry')] },
  ]);
});

it('compares the keys of the object store with those that Argo reads', async () => {
  const { objects, problems } = anEnvironment();
  const change = (kind: string, name: string, data: object) => {
    const object = objects.get(kind, name, NS)!;
    objects.put({ ...object, data: { ...(object.data as object), ...data } });
  };
  change('Secret', 'agent-workloads-s3', { sessiontoken: 'dG9rZW4=' });
  change('ConfigMap', 'artifact-repositories', {
    default: 's3: { caSecret: { name: agent-workloads-s3, key: cacert } }',
  });
  expect(await problems()).toMatchObject([
    {
      reason: 'The Secret agent-workloads-s3 has no cacert. Argo needs it',
      cure: [expect.stringContaining('--from-file=cacert=…')],
    },
    { reason: expect.stringMatching(/sessiontoken, but Argo does not get it/) },
  ]);
  change('ConfigMap', 'artifact-repositories', { default: 's3: {' });
  expect(await problems()).toMatchObject([
    {
      reason: expect.stringContaining(
        'artifact-repositories has no valid YAML',
      ),
    },
  ]);
});

it('has one line with the repair for a missing Secret, a quota of 0 and a missing binding', async () => {
  const { objects, problems, drop } = anEnvironment();
  drop('Secret', 'agent-workloads-s3');
  drop('RoleBinding', 'agent-workloads-workflow');
  const quota = objects.get('ResourceQuota', 'agent-workloads', NS)!;
  const hard = { ...quota.spec?.hard, pods: '0', 'limits.cpu': '0' };
  objects.put({ ...quota, spec: { hard } });
  expect(await problems()).toEqual([
    expect.objectContaining({
      reason: expect.stringMatching(
        /^The Secret agent-workloads-s3 does not exist\. Argo and \d more need it$/,
      ),
      cure: [
        `kubectl -n ${NS} create secret generic agent-workloads-s3 --from-literal=accesskey=… --from-literal=secretkey=…${APPLY}`,
      ],
    }),
    expect.objectContaining({
      reason: 'The RoleBinding agent-workloads-workflow does not exist',
      cure: [
        `kubectl -n ${NS} create rolebinding agent-workloads-workflow --clusterrole=agent-workloads-workflow --serviceaccount=${NS}:agent-workloads-workflow${APPLY}`,
      ],
    }),
    expect.objectContaining({
      reason: expect.stringContaining(
        '(pods: 1 needed, 0 left; limits.cpu: 2 needed, 0 left)',
      ),
      cure: [
        `kubectl -n ${NS} patch quota agent-workloads -p '{"spec":{"hard":{"pods":"40","limits.cpu":"16"}}}'`,
      ],
    }),
  ]);
});

describe('Secrets of pipelines', () => {
  const withSecret = (use: object) =>
    aTemplate({
      metadata: { name: 'crm', namespace: NS },
      spec: {
        entrypoint: 'main',
        templates: [
          {
            name: 'main',
            steps: [
              [{ name: 'gate', template: 'gate' }],
              [{ name: 'act', template: 'act' }],
            ],
          },
          { name: 'gate', suspend: {} },
          { name: 'act', container: { image: 'crm:1', ...use } },
        ],
      },
    });
  const env = (ref: object) => ({
    env: [{ name: 'KEY', valueFrom: { secretKeyRef: ref } }],
  });

  it.each([
    [
      'a key after the gate',
      env({ name: 'crm-login', key: 'token' }),
      `crm-login --from-literal=token=…${APPLY}`,
    ],
    [
      'a whole Secret',
      { envFrom: [{ secretRef: { name: 'crm-login' } }] },
      `crm-login --from-literal=KEY=…${APPLY}`,
    ],
    [
      'a key that an existing Secret lacks',
      env({ name: 'agent-workloads-s3', key: 'region' }),
      `agent-workloads-s3 --from-literal=region=… --dry-run=client -o json | kubectl -n ${NS} patch secret agent-workloads-s3 --type=merge --patch-file=/dev/stdin`,
    ],
  ])('names %s', async (_, use, secret) => {
    const { store, problems } = anEnvironment();
    store.put(withSecret(use));
    expect(await problems()).toEqual([
      expect.objectContaining({
        reason: expect.stringContaining('The step act of crm needs it'),
        cure: [`kubectl -n ${NS} create secret generic ${secret}`],
      }),
    ]);
  });

  it.each([{}, { token: '' }, { token: btoa('\xe2\x80\xa6') }])(
    'takes a Secret without values for missing: %j',
    async data => {
      const { store, objects, problems } = anEnvironment();
      store.put(withSecret({ envFrom: [{ secretRef: { name: 'crm' } }] }));
      objects.put({
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: 'crm', namespace: NS },
        data,
      });
      expect(await problems()).toEqual([
        expect.objectContaining({
          reason: 'The Secret crm has no values. The step act of crm needs it',
        }),
      ]);
    },
  );

  it('asks for no optional one, and for none whose name a run fills in', async () => {
    const { store, problems } = anEnvironment();
    store.put(withSecret(env({ name: 'crm', key: 'a', optional: true })));
    expect(await problems()).toEqual([]);
    store.put(withSecret(env({ name: '{{inputs.parameters.a}}', key: 'a' })));
    expect(await problems()).toEqual([]);
  });

  it('gives no command for a name that a shell would run', async () => {
    const { store, problems } = anEnvironment();
    store.put(withSecret(env({ name: 'a; reboot', key: 'token' })));
    const [problem] = await problems();
    expect(problem?.reason).toContain('a; reboot');
    expect(problem).not.toHaveProperty('cure');
  });

  it('says that it did not check a pipeline that it can’t read', async () => {
    const { store, problems } = anEnvironment();
    store.put(
      aTemplate({
        metadata: { namespace: NS },
        spec: { templates: [{} as never] },
      }),
    );
    expect(await problems()).toEqual([
      expect.objectContaining({ unchecked: true }),
    ]);
  });
});

it('counts what is in use only while no run runs', async () => {
  const { objects, store, problems } = anEnvironment();
  const quota = objects.get('ResourceQuota', 'agent-workloads', NS)!;
  objects.put({ ...quota, status: { used: { 'limits.cpu': '15500m' } } });
  expect(await problems()).toEqual([
    expect.objectContaining({
      reason: expect.stringContaining('limits.cpu: 2 needed, 0.5 left'),
    }),
  ]);
  const metadata = { namespace: NS };
  store.put(aWorkflow('scraping', { metadata }));
  expect(await problems()).toEqual([]);
});

it('names another environment with the same bucket, but not one with an S3 server of its own', async () => {
  const { store, problems } = anEnvironment();
  const [own] = store.environments.list();
  const metadata = { ...own!.metadata, namespace: 'team-b' };
  store.put({ ...own!, metadata });
  expect(await problems()).toEqual([
    expect.objectContaining({
      reason: expect.stringContaining('The environment team-b uses the same'),
    }),
  ]);
  const data = { ...own!.data, s3_endpoint: 'http://minio:9000' };
  store.put({ ...own!, data });
  store.put({ ...own!, metadata, data });
  expect(await problems()).toEqual([]);
});

it('reports a bucket that many environments share only once', async () => {
  const { store, problems } = anEnvironment();
  for (const own of store.environments.list())
    for (let index = 0; index < 8; index++)
      store.put({
        ...own,
        metadata: { ...own.metadata, namespace: `team-${index}` },
      });
  expect(await problems()).toEqual([
    expect.objectContaining({
      reason: expect.stringContaining(
        'The environments team-0, team-1, team-2, team-3, team-4, and 3 more use the same bucket',
      ),
    }),
  ]);
});

describe('the Job that checks bucket and database', () => {
  it('gives its last words, and when', async () => {
    const { objects, problems } = anEnvironment();
    const status = { conditions: [ended('Failed', 'backoff limit')] };
    objects.put({ ...jobOf(objects), status });
    const state = {
      terminated: { exitCode: 1, message: 'database "a/" does not exist' },
    };
    objects.put({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'prepare-x', namespace: NS },
      status: { containerStatuses: [{ state }] },
    });
    expect(await problems()).toEqual([
      expect.objectContaining({
        reason:
          'Checked 2026-11-23T12:34:56Z: pod prepare-x: database "a/" does not exist',
      }),
    ]);
  });

  it('runs again with the same content, and its answer stays', async () => {
    const { objects, problems } = anEnvironment();
    const before = jobOf(objects);
    const answer = await runPrepareJob(objects, NS);
    expect(answer.changed).toBe(true);
    const after = jobOf(objects);
    expect(after.status).toBeUndefined();
    expect(after.spec).toEqual({
      ...before.spec,
      ttlSecondsAfterFinished: undefined,
    });
    expect(await problems()).toEqual([
      expect.objectContaining({ unchecked: true }),
    ]);
  });

  it('is not there any more: nobody checked', async () => {
    const { objects, problems, drop } = anEnvironment();
    drop('Job', jobOf(objects).metadata.name);
    expect(await problems()).toEqual([
      expect.objectContaining({ unchecked: true }),
    ]);
    await expect(runPrepareJob(objects, NS)).rejects.toThrow(/Apply the/);
  });
});

it('says that nothing is checked without an account, or without rights', async () => {
  const { objects, store, check } = anEnvironment();
  objects.fail('list', 'Secret', refusal(403, 'cannot list resource secrets'));
  for (const lines of [
    await check(),
    await checkEnvironment(undefined, NS, store),
  ])
    expect(lines).toEqual([
      {
        what: expect.any(String),
        healthy: false,
        unchecked: true,
        reason: expect.stringMatching(/^Not checked: /),
      },
    ]);
});

it('gives out no value of a Secret', async () => {
  const { check, drop } = anEnvironment();
  drop('Secret', 'agent-workloads-litellm');
  const text = JSON.stringify(await check());
  expect(text).toContain('api_key');
  expect(text).not.toMatch(/dG9wLXNlY3JldA|top-secret/);
});

it("doesn't ask for our account and Secrets where a team has set up Argo itself", async () => {
  const lines = await checkEnvironment(
    new InMemoryObjects(),
    'demo',
    new InMemoryClusterStore(),
    { pipeline: aTemplate() },
  );
  expect(lines.filter(({ healthy }) => !healthy)).toEqual([]);
});
