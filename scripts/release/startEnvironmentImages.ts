import { execFileSync, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  listEnvironmentServices,
  type Probe,
  type Service,
} from './listEnvironmentServices';

/** As long as the manifests' startup probes wait. */
const START_TIMEOUT_MS = 300_000;
const PROBE_TIMEOUT_MS = 10_000;

const docker = (...args: string[]) =>
  execFileSync('docker', args, { encoding: 'utf8', stdio: 'pipe' }).trim();

/** Starts each public image of an environment as its manifest does, and returns the problems. Needs Docker on Linux. */
export async function startEnvironmentImages(): Promise<string[]> {
  const problems: string[] = [];
  for (const service of listEnvironmentServices()) {
    const container = `smoke-test-${service.name}-${process.pid}`;
    const folder = mkdtempSync(join(tmpdir(), 'smoke-test-'));
    try {
      startContainer(container, service, folder);
      await waitForProbes(container, service);
      console.log(`${service.image} started.`);
    } catch (error) {
      spawnSync('docker', ['logs', container], { stdio: 'inherit' });
      problems.push(`${service.image} didn't start. ${error}`);
    } finally {
      spawnSync('docker', ['rm', '--force', '--volumes', container]);
      rmSync(folder, { recursive: true });
    }
  }
  return problems;
}

function startContainer(
  container: string,
  service: Service,
  folder: string,
): void {
  const { command = [], args = [], env = [], resources } = service;
  const [entrypoint, ...commandArgs] = command;
  // LiteLLM's keys need the prefix, and S3 access keys have at most 20 characters.
  const secret = `sk-${randomBytes(8).toString('hex')}`;
  const mounts = service.mounts.map(({ path, files }) => {
    if (!files) return `--tmpfs=${path}:exec,mode=0777`;
    const source = join(folder, path);
    mkdirSync(source, { recursive: true });
    for (const [name, text] of Object.entries(files))
      writeFileSync(join(source, name), text);
    return `--volume=${source}:${path}:ro`;
  });
  docker(
    'run',
    '--detach',
    `--name=${container}`,
    `--user=${service.user}`,
    '--read-only',
    '--cap-drop=ALL',
    '--security-opt=no-new-privileges',
    `--memory=${resources.limits.memory.replace(/i$/, '')}`,
    ...env.map(({ name, value = secret }) => `--env=${name}=${value}`),
    ...mounts,
    ...(entrypoint ? [`--entrypoint=${entrypoint}`] : []),
    service.image,
    ...commandArgs,
    ...args,
  );
}

async function waitForProbes(
  container: string,
  service: Service,
): Promise<void> {
  const deadline = Date.now() + START_TIMEOUT_MS;
  const { startupProbe, readinessProbe, livenessProbe } = service;
  for (const probe of [startupProbe, readinessProbe, livenessProbe]) {
    if (!probe) continue;
    const [program, ...args] = toCommand(probe, container, service);
    while (
      spawnSync(program, args, { timeout: PROBE_TIMEOUT_MS }).status !== 0
    ) {
      if (
        docker('inspect', '--format={{.State.Running}}', container) !== 'true'
      )
        throw new Error('The container exited.');
      if (Date.now() > deadline)
        throw new Error(
          `This probe never passed: ${program} ${args.join(' ')}`,
        );
      await sleep(2000);
    }
  }
}

function toCommand(
  { exec, httpGet, tcpSocket }: Probe,
  container: string,
  { ports }: Service,
): [string, ...string[]] {
  if (exec) return ['docker', 'exec', container, ...exec.command];
  // A published port would accept connections even if nothing listens in the container.
  const address = docker(
    'inspect',
    '--format={{.NetworkSettings.Networks.bridge.IPAddress}}',
    container,
  );
  if (!address) throw new Error('The container exited.');
  const target = (httpGet ?? tcpSocket)?.port;
  const port =
    ports.find(({ name }) => name === target)?.containerPort ?? target;
  return httpGet
    ? [
        'curl',
        '--fail',
        '--noproxy',
        '*',
        `http://${address}:${port}${httpGet.path}`,
      ]
    : ['nc', '-z', address, String(port)];
}
