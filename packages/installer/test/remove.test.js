import assert from 'node:assert/strict';
import fs from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { inRoot } from '../../../scripts/lib/settings';
import {
  ACCOUNT,
  assertRefused,
  changeCluster,
  CONFIG,
  connect,
  CONNECT,
  createWorld,
  folder,
  MANIFESTS,
  parseObjects,
  PORTAL,
  read,
  readCluster,
  readSection,
  removeWorld,
  run,
  snapshot,
  SYSTEM,
  write,
} from './support/world';

const OURS = 'agent-workloads.io/archive';
const THEIRS = 'workflows.argoproj.io/artifact-gc';
const BACKUP = 'agent-workloads-removed.local.yaml';
const readFiles = () => Object.fromEntries(snapshot()[1]);
const listIds = () => Object.keys(readCluster().objects).sort();

function add(kind, namespace, name, { metadata, ...rest } = {}) {
  changeCluster(({ objects }) => {
    objects[`${kind}/${namespace}/${name}`.toLowerCase()] = {
      kind,
      metadata: { name, namespace, ...metadata },
      ...rest,
    };
  });
}

function addRun(name, gates = []) {
  add('AgentWorkload', 'team-a', name, {
    metadata: { finalizers: [OURS] },
    status: { argoWorkflow: { name: `${name}-1` }, gates },
  });
  add('Workflow', 'team-a', `${name}-1`, {
    metadata: {
      ownerReferences: [{ name }],
      finalizers: gates.length > 0 ? [THEIRS, OURS] : undefined,
    },
  });
}

beforeEach(() => {
  createWorld();
  const manifests = fs
    .globSync(inRoot('install/base/!(kustomization).yaml'))
    .flatMap(file => parseObjects(fs.readFileSync(file, 'utf8')))
    .concat(MANIFESTS[0], MANIFESTS.at(-1));
  changeCluster(cluster => {
    cluster.manifests = { install: manifests, 'connected-only': manifests };
  });
  write({ '../cluster.json.staging': read('../cluster.json') });
});
afterEach(removeWorld);

const toWindows = text => `\uFEFF${text.replaceAll('\n', '\r\n')}`;

for (const [name, save] of Object.entries({
  'with four spaces': text => text,
  'from Windows @exhaustive': toWindows,
  'with mixed line endings @exhaustive': text => text.replace('\n', '\r\n'),
}))
  test(`leaves only the keys and the database in the cluster and an app ${name}`, () => {
    const toJson = value => save(`${JSON.stringify(value, null, 4)}\n`);
    const dependencies = {
      '@backstage/backend-defaults': '^0.18.0',
      '@backstage/plugin-search-backend': '1',
      '@backstage/plugin-signals-backend': '^0.3.19',
    };
    write({
      'package.json': toJson({
        name: 'root',
        resolutions: { 'better-sqlite3': '14.0.0' },
      }),
      'packages/app/package.json': toJson({ dependencies: { react: '18' } }),
      'packages/backend/package.json': toJson({ dependencies }),
      'packages/backend/src/index.ts': save('// Ours\n\nbackend.start();\n'),
      'packages/backend/Dockerfile': save('COPY backstage.json ./\nRUN yarn\n'),
      'app-config.yaml': save(CONFIG),
    });
    const [files, ids] = [readFiles(), listIds()];
    connect(`${CONNECT} --approvers leads --retry`);
    connect('--modules search');
    expect(read('package.json').split('\n')).toHaveLength(
      files['package.json'].split('\n').length + 2,
    );
    const keys = read('.env.yarn');
    assertRefused(
      '--remove',
      /delete CustomResourceDefinition[^]*Nothing was written/,
    );

    expect(connect('--remove')).toMatch(
      /These stay:[^]*database[^]*\.env\.yarn[^]*no longer forces \S+signals/,
    );
    expect(readFiles()).toEqual({
      ...files,
      '.env.yarn': keys,
      '.gitignore': '*.local.yaml\n.cache/\n.env.yarn\n',
      'app-config.local.yaml': expect.stringMatching(/^backend:/),
      [BACKUP]: expect.stringContaining('namespace: team-a'),
    });
    expect(fs.statSync(join(folder, BACKUP)).mode & 0o777).toBe(0o600);
    expect(fs.existsSync(join(folder, 'vendor'))).toBe(false);
    expect(listIds()).toEqual(ids);
    expect(connect('--remove')).toBe('Nothing to remove.\n');
    connect(CONNECT);
    expect(read('.env.yarn')).toBe(keys);
  });

test("keeps the teams' Workflows, their other finalizers, and the roles that they use", () => {
  connect(`${CONNECT} --approvers leads`);
  addRun('done');
  addRun('release', [{ state: 'Waiting' }]);
  const team = { kind: 'ServiceAccount', name: 'runner', namespace: 'team-b' };
  add('RoleBinding', 'team-b', 'steps', {
    roleRef: { name: 'agent-workloads-workflow' },
    subjects: [team],
  });
  add('RoleBinding', 'team-b', 'both', {
    roleRef: { name: `${PORTAL}-read-only` },
    subjects: [ACCOUNT, team],
  });
  add('Secret', SYSTEM, 'our-keys');

  const screen = connect('--remove');
  expect(screen).toMatch(
    /wait at a gate: team-a\/release-1\. They stay suspended/,
  );
  expect(screen).toContain(
    'ClusterRole agent-workloads-workflow, for RoleBinding team-b/steps',
  );
  const { objects } = readCluster();
  expect(objects['workflow/team-a/release-1'].metadata).toEqual({
    name: 'release-1',
    namespace: 'team-a',
    finalizers: [THEIRS],
  });
  expect(objects['rolebinding/team-b/both'].subjects).toEqual([team]);
  expect(listIds().filter(id => /agent-?work|^workflow\//.test(id))).toEqual([
    `clusterrole/${PORTAL}-read-only`,
    'clusterrole/agent-workloads-workflow',
    `namespace/${SYSTEM}`,
    `secret/${SYSTEM}/our-keys`,
    'workflow/team-a/done-1',
    'workflow/team-a/release-1',
  ]);
});

test.for(['ConfigMap', 'CronJob', 'Certificate'])(
  'keeps the system namespace for a %s of its users',
  kind => {
    connect(CONNECT);
    add('ConfigMap', SYSTEM, 'kube-root-ca.crt');
    add('Lease', SYSTEM, 'agent-workloads-default');
    add(kind, SYSTEM, 'theirs');
    expect(connect('--remove')).toContain(
      `Namespace ${SYSTEM}, for ${kind} ${SYSTEM}/theirs\n`,
    );
    expect(listIds()).toContain(`${kind.toLowerCase()}/${SYSTEM}/theirs`);
  },
);

test('keeps the system namespace if it cannot tell what is in it', () => {
  connect(CONNECT);
  changeCluster(cluster => Object.assign(cluster, { hasBrokenApi: true }));
  expect(connect('--remove')).toContain("can't list all of its content");
  expect(listIds()).toContain(`namespace/${SYSTEM}`);
});

test("names another controller's finalizer that the removal will wait for", () => {
  connect(CONNECT);
  add('AgentWorkload', 'team-a', 'held', {
    metadata: { finalizers: [OURS, 'example.com/theirs'] },
  });
  assertRefused(
    '--remove',
    /finalizer on AgentWorkload team-a\/held \(example\.com\/theirs\)/,
  );
});

test.for([
  ['Workflow', ''],
  ['RoleBinding', ' @exhaustive'],
  ['AgentWorkload', ' @exhaustive'],
  ['ClusterRole', ' @exhaustive'],
  ['ClusterRoleBinding', ' @exhaustive'],
])('finishes after it was forbidden to change a %s%s', ([forbidden]) => {
  const ids = listIds();
  connect(`${CONNECT} --approvers leads --service-account backstage/portal`);
  addRun('release', [{ state: 'Waiting' }]);
  const files = readFiles();
  changeCluster(cluster => Object.assign(cluster, { forbidden }));
  expect(run('--remove --yes')).toEqual({
    status: 1,
    screen: expect.stringContaining('again to finish'),
  });
  expect(readFiles()).toEqual(files);
  changeCluster(cluster => delete cluster.forbidden);
  connect('--remove');
  expect(listIds()).toEqual([...ids, 'workflow/team-a/release-1'].sort());
});

test('removes one cluster at a time, and the packages with the last', () => {
  connect(CONNECT);
  connect(`${CONNECT} --context staging`);
  expect(connect('--remove')).toContain('--context of staging');
  expect(readSection()).toMatchObject({
    clusters: [{ name: 'staging' }],
    connectedNamespaces: [{ cluster: 'staging' }],
  });
  expect(read('packages/backend/src/index.ts')).toContain('agent-workloads');
  assertRefused('--remove --yes', /Name the right one with --context/);
  connect('--remove --context staging');
  expect(read('app-config.yaml')).toBe(CONFIG);
  expect(read('packages/backend/src/index.ts')).toBe('backend.start();\n');
  expect(read(BACKUP)).toContain('name: production');
});

test('leaves a cluster to another Backstage that uses it', () => {
  connect(CONNECT);
  for (const name of ['default.database', 'staging'])
    add('Lease', SYSTEM, `agent-workloads-${name}`);
  assertRefused(
    '--remove --yes',
    /Another Backstage[^]*delete lease .* agent-workloads-staging$/m,
  );
  const ids = listIds();
  write({
    'app-config.yaml': read('app-config.yaml').replace(
      / {2}clusters:\n( {4}.*\n)*/,
      '',
    ),
  });
  connect('--remove');
  expect([listIds(), read('app-config.yaml')]).toEqual([ids, CONFIG]);
});

test('leaves what GitOps manages, once the backend has stopped, and frees the Workflows for its removal', () => {
  connect(CONNECT);
  addRun('done');
  const binding = `rolebinding/team-a/${PORTAL}-read-only`;
  changeCluster(({ objects }) => {
    objects[binding].metadata.labels = {
      'app.kubernetes.io/instance': 'team-a',
    };
  });
  const renew = time =>
    add('Lease', SYSTEM, 'agent-workloads-default', {
      spec: { renewTime: time },
    });
  renew(new Date());
  assertRefused('--remove --yes', /Stop Backstage/);
  renew(new Date(0));
  expect(connect('--remove')).toMatch(/read-only, which another tool manages/);
  expect(listIds()).toEqual(
    expect.arrayContaining([binding, 'workflow/team-a/done-1']),
  );
});

test("keeps the app's own tarballs, and names its own imports", () => {
  write({
    'vendor/ours.tgz': '',
    'packages/backend/Dockerfile': 'COPY backstage.json ./\n',
    'packages/app/src/Sidebar.tsx':
      "import { Item } from '@agent-workloads/plugin';\n",
  });
  connect(CONNECT);
  expect(connect('--remove')).toMatch(
    /your own imports .* packages\/app\/src\/Sidebar\.tsx/,
  );
  assert.deepEqual(fs.readdirSync(join(folder, 'vendor')), ['ours.tgz']);
  expect(read('packages/backend/Dockerfile')).toContain('vendor');
  assertRefused('--remove --connect team-a', /can't be used with --connect/);
});
