import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, chmodSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { adminKubeconfig } from './support/KubeApi';
import { ROOT } from './support/portalAccount';
import { PortalApi, USERS } from './support/portalApi';
import { until } from './support/until';

const PORT_BASE = 25_100;
const PORT = 25_108;
const NAMESPACE = 'agent-workloads-approvals';

const guide = readFileSync(
  join(ROOT, 'docs/reference/local-environment.md'),
  'utf8',
);
const [, steps = ''] = guide.split(/## Use a real cluster|### Clean up/);
const commands = [...steps.matchAll(/```sh\n([^]*?)```/g)].map(
  ([, command = '']) => command.replaceAll(':7007', `:${PORT}`),
);

const dataDir = mkdtempSync(join(tmpdir(), 'quick-start-'));
const running = new Set<ChildProcess>();

function start(command = 'false') {
  const child = spawn('sh', ['-ec', command], {
    cwd: ROOT,
    detached: true,
    env: {
      ...process.env,
      // Vitest sets it, and the frontend can't be built with that value.
      NODE_ENV: undefined,
      KUBECONFIG: adminKubeconfig(),
      AGENT_WORKLOADS_DATA_DIR: dataDir,
      AGENT_WORKLOADS_PORT_BASE: String(PORT_BASE),
      AGENT_WORKLOADS_PORTAL_PORT: String(PORT),
    },
  });
  running.add(child);
  let output = '';
  child.stdout.setEncoding('utf8').on('data', text => (output += text));
  child.stderr.setEncoding('utf8').on('data', text => (output += text));
  const closed = once(child, 'close').then(([code]) => {
    running.delete(child);
    return { code, output };
  });
  const waitFor = (pattern: RegExp) =>
    until(
      `${command} prints ${pattern}`,
      async () => {
        const found = pattern.exec(output);
        if (!found && !running.has(child)) throw new Error(output);
        return found ?? undefined;
      },
      400_000,
    );
  return { closed, waitFor };
}

beforeAll(() => {
  // PostgreSQL runs as another user.
  chmodSync(dataDir, 0o755);
});

afterAll(async () => {
  await start(`kubectl -n ${NAMESPACE} delete aw --all --timeout=60s`).closed;
  for (const child of [...running]) {
    if (child.pid) process.kill(-child.pid, 'SIGINT');
    await once(child, 'close');
  }
  await start(`kubectl delete namespace ${NAMESPACE} --timeout=90s`).closed;
  for (const file of ['portal.kubeconfig', 'portal.kubeconfig.token'])
    rmSync(join(ROOT, file), { force: true });
  rmSync(dataDir, { recursive: true, force: true });
});

it('leads to an approved request with the four commands of the quick start', async () => {
  expect(commands).toHaveLength(4);
  const [install, kubeconfig, backstage, ask] = commands;
  expect(await start(install).closed).toMatchObject({ code: 0 });
  expect(await start(kubeconfig).closed).toMatchObject({ code: 0 });
  const [banner] = await start(backstage).waitFor(/is running[^]*Ctrl-C/);
  expect(banner).not.toContain('S3');

  const client = start(ask);
  const [path] = await client.waitFor(/[\w-]+\/[\w-]+\/approval-\w+/);
  const adam = await PortalApi.signIn(`http://localhost:${PORT}`, USERS.adam);
  const gate = await until('the gate is open', async () => {
    const { body } = await adam.get(`/workloads/${path}`);
    return body.gateHistory?.[0];
  });
  const decided = await adam.post(
    `/workloads/${path}/gates/${gate.nodeId}/decisions`,
    { decision: 'approve', evidenceDigest: gate.evidenceDigest },
    { 'idempotency-key': 'quick-start' },
  );
  expect(decided.status).toBe(201);
  expect(await client.closed).toMatchObject({
    code: 0,
    output: expect.stringMatching(/"mayProceed": ?true/),
  });
}, 600_000);
