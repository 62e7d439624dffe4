import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { inject } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { inRoot } from '../../../../scripts/lib/settings';

export const PORTAL = 'agent-workloads-portal';
export const SYSTEM = 'agent-workloads-system';
export const CRD = 'agentworkloads.agent-workloads.io';
export const LOCAL = 'app-config.local.yaml';
export const GUEST = 'user:development/guest';
export const TOKEN = 'the-token-of-the-backend';
export const CONNECT = '--connect team-a --owner platform';
export const ENTRY = { namespace: 'team-a', owner: 'group:default/platform' };
export const ACCOUNT = {
  kind: 'ServiceAccount',
  name: PORTAL,
  namespace: SYSTEM,
};
export const object = (kind, name, rest) => ({
  kind,
  metadata: { name },
  ...rest,
});
export const MANIFESTS = [
  object('CustomResourceDefinition', CRD),
  object('ClusterRoleBinding', PORTAL, { subjects: [ACCOUNT] }),
  ...['read-only', 'connected', 'retry'].map(role =>
    object('ClusterRole', `${PORTAL}-${role}`),
  ),
  {
    kind: 'Secret',
    metadata: {
      name: `${PORTAL}-token`,
      namespace: SYSTEM,
      annotations: { 'kubernetes.io/service-account.name': PORTAL },
    },
    data: { token: btoa(TOKEN) },
  },
];
const TEMPLATES = [
  'backup',
  'deploy',
  'deploy-web',
  'free',
  'release',
  'report',
  'sales-report',
];
export const CONFIG = `# Ours
app:
  packages: all
backend:
  database: { client: better-sqlite3, connection: ':memory:' }
`;

export let temporary;
export let folder;
export const read = file => fs.readFileSync(join(folder, file), 'utf8');
export const readSection = () => parse(read('app-config.yaml')).agentWorkloads;
export const readCluster = () => JSON.parse(read('../cluster.json'));
export function write(files) {
  for (const [file, text] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(folder, file)), { recursive: true });
    fs.writeFileSync(join(folder, file), text);
  }
}
export function changeCluster(change) {
  const cluster = readCluster();
  change(cluster);
  write({ '../cluster.json': JSON.stringify(cluster) });
}
export const snapshot = () => [
  readCluster().applied,
  fs
    .readdirSync(folder, { recursive: true })
    .filter(file => fs.statSync(join(folder, file)).isFile())
    .map(file => [file, read(file)]),
];

/** Only the stand-in is in the PATH, so no test can reach a real cluster. */
export function run(flags, target = '.') {
  const [node, program] = inject('installer');
  const { status, stdout, stderr } = spawnSync(
    node,
    [program, target, ...flags.split(' ').filter(Boolean)],
    {
      cwd: folder,
      encoding: 'utf8',
      env: {
        PATH: join(temporary, 'bin'),
        FAKE_CLUSTER: join(temporary, 'cluster.json'),
      },
    },
  );
  return { status, screen: stdout + stderr };
}
export function connect(flags, target) {
  const { status, screen } = run(`${flags} --yes`, target);
  assert.equal(status, 0, screen);
  return screen;
}
export function assertRefused(flags, message) {
  const before = snapshot();
  const { status, screen } = run(flags);
  assert.match(screen, message);
  assert.equal(status, 1);
  assert.deepEqual(snapshot(), before);
}

/** A Backstage and three clusters, each with Argo and three namespaces. */
export function createWorld() {
  temporary = fs.mkdtempSync(join(tmpdir(), 'connect-'));
  folder = join(temporary, 'app');
  const namespaces = ['team-a', 'team-b', 'team-platform'];
  write({
    'package.json': '{"packageManager":"yarn@4.13.0"}',
    'app-config.yaml': CONFIG,
    'packages/app/package.json': '{}',
    'packages/backend/package.json': '{}',
    'packages/backend/src/index.ts': 'backend.start();\n',
    '../bin/kubectl': `#!/bin/sh\nexec "${process.execPath}" "${inRoot(
      'packages/installer/test/support/fakeKubectl.js',
    )}" "$@"\n`,
    '../cluster.json': JSON.stringify({
      manifests: { 'connected-only': MANIFESTS },
      applied: [],
      objects: Object.fromEntries([
        ['crd/workflows.argoproj.io', { metadata: {} }],
        ...namespaces.flatMap(namespace => [
          [`namespace/${namespace}`, object('Namespace', namespace)],
          ...TEMPLATES.map(name => [
            `workflowtemplate/${namespace}/${name}`,
            {
              metadata: { name, namespace },
              spec: {
                arguments: { parameters: [{ name: 'env' }, { name: 'month' }] },
              },
            },
          ]),
        ]),
      ]),
    }),
  });
  for (const context of ['staging', 'production'])
    write({ [`../cluster.json.${context}`]: read('../cluster.json') });
  fs.chmodSync(join(temporary, 'bin/kubectl'), 0o755);
  const git = process.env.PATH.split(delimiter)
    .map(dir => join(dir, 'git'))
    .find(fs.existsSync);
  if (git) fs.symlinkSync(git, join(temporary, 'bin/git'));
}

export const removeWorld = () => fs.rmSync(temporary, { recursive: true });

export const parseObjects = text =>
  parseAllDocuments(text).map(one => one.toJS());
