import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import {
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { stringify } from 'yaml';
import {
  renderEnvironment,
  writeEnvironment,
} from '../../../scripts/lib/renderEnvironment';
import { Bucket } from './support/faults/Bucket';
import { credentialsOf } from './support/faults/FaultEnvironment';
import { adminKubeconfig, KubeApi } from './support/KubeApi';
import { kubectl } from './support/kubectl';
import { ROOT } from './support/portalAccount';
import { podTemplate, reachWorkflow } from './support/reachWorkflow';
import { IMAGES, getServiceAddress } from './support/scaffoldedEnvironment';
import { teamValues } from './support/teamValues';
import { until } from './support/until';

const run = promisify(execFile);
const admin = KubeApi.asAdmin();
// Only the portal may start runs in an environment.
const portal = admin.as(
  'system:serviceaccount:agent-workloads-system:agent-workloads-portal',
);
const NAMESPACE = `migration-${Date.now().toString(36)}`;
const WORKFLOWS = `/apis/argoproj.io/v1alpha1/namespaces/${NAMESPACE}/workflows`;
const folder = mkdtempSync(join(tmpdir(), 'migration-'));
const keys = { accesskey: 'team', secretkey: randomBytes(12).toString('hex') };

const VALUES = {
  ...teamValues(),
  namespace: NAMESPACE,
  title: 'Environment with MinIO',
  bucket: `${NAMESPACE}-artifacts`,
  installS3: true,
  s3Server: 'minio',
  secrets: { s3: 'existing' },
  quota: { storage: '10Gi' },
  images: IMAGES,
};

const script = (name: string, ...args: string[]) =>
  run(join(ROOT, 'e2e/cluster', name), args);

/** The commands of each step, as an administrator pastes them. The first block has the settings. */
function commandsOfGuide(): string[] {
  const page = readFileSync(join(ROOT, 'docs/reference/release-notes.md'));
  const [, guide = ''] = String(page).split('\n### Migrate from MinIO\n');
  const [, ...blocks] = [...guide.matchAll(/```sh\n([^]*?)```/g)];
  return blocks.map(([, commands = '']) => commands);
}

async function asAdministrator(commands: string): Promise<string> {
  const { AWS_CA_BUNDLE: _, ...env } = process.env; // Debian's rclone fails with it.
  const { stdout, stderr } = await run(
    'bash',
    [
      '-ec',
      `namespace=${NAMESPACE} values=${folder}/values.yaml storage=20Gi\n${commands}`,
    ],
    {
      cwd: folder,
      env: {
        ...env,
        KUBECONFIG: adminKubeconfig(),
        PATH: `${dirname(dirname(adminKubeconfig()))}/debian/rclone/usr/bin:${
          process.env.PATH
        }`,
      },
    },
  );
  return stdout + stderr;
}

async function apply(...input: object[]): Promise<void> {
  const { code, output } = await kubectl(
    ['apply', '--server-side', '--filename', '-'],
    ...input,
  );
  if (code !== 0) throw new Error(output);
}

/** A Workflow that reads an old file, if one is given, and writes a new one. */
function fileWorkflow(name: string, oldKey?: string) {
  const { spec, ...workflow } = reachWorkflow(name, []);
  const file = {
    ...podTemplate('file', [
      '-e',
      `const { readFileSync, writeFileSync } = require('node:fs');
      writeFileSync('/work/report', ${
        oldKey ? "readFileSync('/work/old')" : "'a report'"
      });`,
    ]),
    ...(oldKey && {
      inputs: {
        artifacts: [{ name: 'old', path: '/work/old', s3: { key: oldKey } }],
      },
    }),
    outputs: {
      artifacts: [
        { name: 'report', path: '/work/report', archive: { none: {} } },
      ],
    },
  };
  Object.assign(file.container, {
    volumeMounts: [{ name: 'work', mountPath: '/work' }],
  });
  return {
    ...workflow,
    spec: {
      ...spec,
      entrypoint: 'file',
      volumes: [{ name: 'work', emptyDir: {} }],
      templates: [file],
    },
  };
}

/** Runs a Workflow to its end. Returns the key of the file that it wrote. */
async function runFile(name: string, oldKey?: string) {
  const started = await portal.post(WORKFLOWS, fileWorkflow(name, oldKey));
  expect(started.body.message).toBeUndefined();
  const nodes = await until(
    `${name} ends`,
    async () => {
      const { status = {} } = (await admin.get(`${WORKFLOWS}/${name}`)).body;
      if (/Failed|Error/.test(status.phase))
        throw new Error(JSON.stringify(status));
      return status.phase === 'Succeeded' && Object.values(status.nodes);
    },
    120_000,
  );
  const artifacts = (nodes as Array<{ outputs: { artifacts: object[] } }>)[0]
    ?.outputs.artifacts as Array<{ name: string; s3: { key: string } }>;
  return artifacts.find(one => one.name === 'report')?.s3.key ?? '';
}

const bucketAt = async (server: string) =>
  new Bucket(
    VALUES.bucket,
    await getServiceAddress(admin, NAMESPACE, server),
    keys,
  );

// The first build can take over 20 minutes on a busy machine.
beforeAll(async () => {
  await script('build.sh', 'minio');
}, 1_800_000);

beforeAll(async () => {
  await script('images.sh', 'minio');
  await script('debian.sh', 'rclone');
  writeFileSync(join(folder, 'values.yaml'), stringify(VALUES));
  symlinkSync(join(ROOT, 'scripts'), join(folder, 'scripts'));
  const before = join(folder, 'before');
  writeEnvironment(renderEnvironment(VALUES), before);
  const secret = (name: string, stringData: Record<string, string>) => ({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name, namespace: NAMESPACE },
    stringData,
  });
  await asAdministrator(
    `kubectl apply --server-side -f ${before}/namespace.yaml`,
  );
  await apply(
    secret('agent-workloads-s3', keys),
    secret('agent-workloads-postgres', await credentialsOf(admin, 'postgres')),
  );
  await asAdministrator(`kubectl apply --server-side -k ${before}
    kubectl -n $namespace wait --for=condition=complete --timeout=4m job --all`);
}, 600_000);

afterAll(async () => {
  await kubectl(['delete', 'namespace', NAMESPACE, '--timeout=120s']);
  await script('volumes.sh');
  rmSync(folder, { recursive: true });
}, 180_000);

it('an environment moves from MinIO with all its files, as the guide says, and later runs read them', async () => {
  const oldKey = await runFile('before');
  const old = await bucketAt('minio');
  await old.put('reports/with a space, and ü.txt', 'text');
  await old.put('reports/large', randomBytes(12_000_000));
  const files = await old.list();

  const [stop = '', install = '', copy = '', allow = '', remove = ''] =
    commandsOfGuide();
  await asAdministrator(stop);
  await asAdministrator(install);
  expect(await asAdministrator(copy)).toContain('0 differences found');
  await asAdministrator(allow);
  await asAdministrator(remove);

  expect(await (await bucketAt('versitygw')).list()).toEqual(files);
  expect(Object.keys(files)).toContain(oldKey);
  const newKey = await runFile('after', oldKey);
  expect(await (await bucketAt('versitygw')).text(newKey)).toBe('a report');
}, 600_000);
