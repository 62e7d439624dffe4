import { execSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { afterAll, assert, beforeAll, expect, it } from 'vitest';
import { BRANCH } from '../../gitops/GitRepository';
import { startGitHost, type GitHost } from '../../gitops/startGitHost';
import { Person } from '../../Person';
import { adminKubeconfig, KubeApi } from './support/KubeApi';
import { kubectl } from './support/kubectl';
import { groupsOf, PROVISIONER, ROOT } from './support/portalAccount';
import { USERS } from './support/portalApi';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER } from './support/portalSettings';
import { runTemplate } from './support/scaffold';
import { until } from './support/until';

const PORT = 25_191;
const WAIT_MS = 120_000;
const PREFIX = `argo${Date.now().toString(36)}`;
const FIRST = `${PREFIX}-first`;
const UNBOUND = `${PREFIX}-unbound`;
const MORE = Array.from({ length: 20 }, (_, index) => `${PREFIX}-${index}`);
const FOLDER = 'clusters/production';
const OWNER = 'group:default/platform';
const CREATING = 'agent-workloads.io/being-created';
const OWN_ROLE = 'agent-workloads-provisioner-new-namespace';
const ROLES = ['connected-patterns.yaml', 'argo-namespaces.yaml'].flatMap(
  name => ['-f', join(ROOT, 'install', name)],
);
const AS_PROVISIONER = [
  `--as=${PROVISIONER.user}`,
  ...groupsOf(PROVISIONER.namespace).map(group => `--as-group=${group}`),
];

let portal: PortalProcess;
let host: GitHost;
let petra: Person;

async function run(args: string[], ...input: object[]): Promise<string> {
  const { code, output } = await kubectl(args, ...input);
  if (code !== 0) throw new Error(`kubectl ${args.join(' ')}: ${output}`);
  return output;
}

const asProvisioner = (args: string[], ...input: object[]) =>
  run([...AS_PROVISIONER, ...args], ...input);

const bindToProvisioner = (namespace: string, role: string) =>
  asProvisioner([
    '-n',
    namespace,
    'create',
    'rolebinding',
    role,
    `--clusterrole=${role}`,
    `--serviceaccount=${PROVISIONER.namespace}:${PROVISIONER.name}`,
  ]);

const aNamespace = (name: string, labels: object) => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: {
    name,
    labels,
    annotations: { 'agent-workloads.io/owner': OWNER },
  },
});

const submit = (namespace: string, delivery: string) =>
  runTemplate(portal.url, USERS.petra, 'argo-namespace', {
    cluster: CLUSTER,
    namespace,
    title: namespace,
    owner: OWNER,
    group: 'payments',
    delivery,
  });

const untilListed = (namespace: string, name: string) =>
  until(
    `${namespace}/${name} can be launched`,
    async () => {
      const { items } = await petra.client.listPipelines({
        query: { cluster: CLUSTER, namespace },
      });
      return items.find(
        each => each.name === name && each.problems.length === 0,
      );
    },
    WAIT_MS,
  );

/** Launches a template with one step, and waits until the run's page says this. */
async function expectRun(
  name: string,
  container: object,
  text: RegExp,
): Promise<void> {
  await run(['-n', FIRST, 'apply', '-f', '-'], {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'WorkflowTemplate',
    metadata: { name },
    spec: {
      entrypoint: 'main',
      templates: [
        {
          name: 'main',
          container: {
            image: 'agent-workloads/busybox:1',
            command: ['sh', '-c', 'true'],
            ...container,
          },
        },
      ],
    },
  });
  await untilListed(FIRST, name);
  const place = { cluster: CLUSTER, namespace: FIRST };
  const launched = await petra.client.launch(
    { ...place, objective: 'Try it', pipeline: { name } },
    { idempotencyKey: randomUUID() },
  );
  const read = async () => {
    const { state, message } = await petra.client.getWorkload({
      ...place,
      name: launched.name,
    });
    return `${state}: ${message}`;
  };
  await expect.poll(read, { timeout: WAIT_MS, interval: 1000 }).toMatch(text);
}

beforeAll(async () => {
  await run(['apply', ...ROLES]);
  host = await startGitHost('github', PORT + 1);
  portal = await PortalProcess.start(KubeApi.asAdmin(), PORT, {
    integrations: host.integrations,
    provisioning: {
      namespaces: [],
      secrets: {},
      sharedServices: [
        {
          cluster: CLUSTER,
          repository: { url: host.url, branch: BRANCH, folder: FOLDER },
        },
      ],
    },
    connectedNamespaces: [
      {
        namespace: `${PREFIX}-*`,
        owner: OWNER,
        approvers: ['{owner}'],
        templates: [{ name: '*', parameters: '*' }],
      },
    ],
  });
  petra = await Person.signIn(portal.url, 'petra');
});

afterAll(async () => {
  try {
    await run([
      'delete',
      'namespace',
      '--wait=false',
      '--ignore-not-found',
      FIRST,
      UNBOUND,
      `${PREFIX}-crashed`,
      ...MORE,
    ]);
    // Only the backend removes the finalizers of its workloads.
    await kubectl([
      'wait',
      '--for=delete',
      `namespace/${FIRST}`,
      '--timeout=25s',
    ]);
  } finally {
    await portal?.stop();
    await host?.stop();
    await run(['delete', ...ROLES]);
  }
});

it('creates a namespace with the provisioner, which keeps no access to it', async () => {
  const task = await submit(FIRST, 'apply');
  expect(task, task.log.join('\n')).toMatchObject({ status: 'completed' });
  expect(JSON.stringify(task.output.links)).toContain(
    `${FIRST}/WorkflowTemplate/example`,
  );
  expect(
    await run(['-n', FIRST, 'get', 'rolebindings', '-o', 'yaml']),
  ).not.toContain('name: agent-workloads-provisioner');
  expect(
    await run([
      '-n',
      FIRST,
      'auth',
      'can-i',
      'create',
      'workflowtemplates.argoproj.io',
      '--as=noor',
      '--as-group=payments',
    ]),
  ).toContain('yes');
  expect((await submit(FIRST, 'apply')).log.join()).toContain('already exists');
});

it.each([FIRST, 'default', 'team-a'])(
  'gives the provisioner nothing in the existing namespace %s',
  async namespace => {
    await expect(bindToProvisioner(namespace, OWN_ROLE)).rejects.toThrow(
      'denied request',
    );
    await expect(
      asProvisioner(['label', 'namespace', namespace, `${CREATING}=true`]),
    ).rejects.toThrow('denied request');
    await expect(
      asProvisioner([
        '-n',
        namespace,
        'create',
        'rolebinding',
        'more',
        '--clusterrole=edit',
        '--group=others',
      ]),
    ).rejects.toThrow('forbidden');
  },
);

it('finishes a namespace after a crash, in which the provisioner could not read Secrets', async () => {
  const name = `${PREFIX}-crashed`;
  const create = (level: string) =>
    asProvisioner(
      ['create', '-f', '-'],
      aNamespace(name, {
        [CREATING]: 'true',
        'pod-security.kubernetes.io/enforce': level,
      }),
    );
  await expect(create('privileged')).rejects.toThrow('denied request');
  await create('baseline');
  await bindToProvisioner(name, OWN_ROLE);
  for (const role of ['agent-workloads-provisioner-environment', 'edit'])
    await expect(bindToProvisioner(name, role)).rejects.toThrow(
      'denied request',
    );
  expect((await submit(name, 'apply')).status).toBe('completed');
  expect(await run(['get', 'namespace', name, '--show-labels'])).not.toContain(
    CREATING,
  );
});

it('runs a template, and names a missing Secret and a privileged step', async () => {
  await Promise.all([
    expectRun('plain', {}, /^Completed/),
    expectRun(
      'needs-secret',
      { envFrom: [{ secretRef: { name: 'payments-db' } }] },
      /payments-db/,
    ),
    expectRun(
      'privileged',
      { securityContext: { privileged: true } },
      /privileged/,
    ),
  ]);
});

it("connects twenty more from pull requests, with the company's base and without a restart", async () => {
  const { git } = host;
  const base = `bases/argo-namespace/${CLUSTER}`;
  for (const name of MORE) {
    expect((await submit(name, 'pullRequest')).status).toBe('completed');
    const opened = git.pullRequests.at(-1);
    assert(opened);
    git.merge(opened);
    if (name === MORE[0])
      git.commit({
        [`${base}/company.yaml`]:
          'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: company\n',
        [`${base}/kustomization.yaml`]:
          'resources: [rbac.yaml, company.yaml]\n',
      });
  }
  git.commit({
    [`${FOLDER}/kustomization.yaml`]: JSON.stringify({ resources: MORE }),
  });
  const output = await run(['apply', '-k', join(git.folder, FOLDER)]);
  expect(output.match(/configmap\/company created/g)).toHaveLength(MORE.length);
  for (const name of MORE) await untilListed(name, 'example');
});

it('warns no other team when a team leaves with an unfinished run', async () => {
  const [namespace = ''] = MORE;
  const place = { cluster: CLUSTER, namespace };
  await run(['-n', namespace, 'apply', '-f', '-'], {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'WorkflowTemplate',
    metadata: { name: 'waits' },
    spec: { entrypoint: 'main', templates: [{ name: 'main', suspend: {} }] },
  });
  await untilListed(namespace, 'waits');
  const { name } = await petra.client.launch(
    { ...place, objective: 'Try it', pipeline: { name: 'waits' } },
    { idempotencyKey: randomUUID() },
  );
  const read = () => petra.client.getWorkload({ ...place, name });
  const polling = { timeout: WAIT_MS, interval: 1000 };
  await expect.poll(read, polling).toMatchObject({ phase: 'Suspended' });

  // Kubernetes deletes a namespace's objects in any order.
  await run(['-n', namespace, 'delete', 'rolebindings', '--all']);
  await run(['delete', 'namespace', namespace, '--wait=false']);
  await expect
    .poll(async () => (await read()).message, polling)
    .toContain('Kubernetes is deleting the namespace');
  expect((await petra.client.listPipelines({})).incomplete).toEqual([]);
  expect(JSON.stringify(await petra.client.listClusters())).not.toContain(
    'RoleBinding',
  );

  const { sections } = await petra.client.getSetup();
  const line = sections
    .flatMap(({ lines }) => lines)
    .find(({ what }) => what === `${namespace}: Deletion`);
  execSync(line?.cure?.[0] ?? 'false', {
    env: { ...process.env, KUBECONFIG: adminKubeconfig() },
  });
  await expect.poll(read, polling).toMatchObject({
    archived: true,
    finishedAt: expect.any(String),
  });
});

it('names a labelled namespace without a RoleBinding on the Setup page', async () => {
  await run(
    ['create', '-f', '-'],
    aNamespace(UNBOUND, { 'agent-workloads.io/connected': 'true' }),
  );
  await expect
    .poll(async () => JSON.stringify(await petra.client.getSetup()), {
      timeout: WAIT_MS,
      interval: 2000,
    })
    .toContain(UNBOUND);
});
