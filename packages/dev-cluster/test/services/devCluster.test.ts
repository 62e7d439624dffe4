import {
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs';
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  afterEach,
  beforeEach,
  describe,
  expect,
  it,
  onTestFinished,
  vi,
} from 'vitest';
import { identify } from '../../../../scripts/lib/processIdentity';
import { inRoot } from '../../../../scripts/lib/settings';
import { EMBEDDED, portsFrom } from '../../src/config';
import { closeServer, listen } from '../../src/services/listen';
import { startDevCluster, type DevCluster } from '../../src/startDevCluster';
import { freeBase, freePort } from '../ports';
import { until } from './until';
import { KINDS } from '../../src/store';
import { applyObject } from '../../src/applyObject';

// whole environments start and stop here, beside other tests
vi.setConfig({ testTimeout: 180_000, hookTimeout: 60_000 });

let dataDir: string;
let base: number;
let cluster: DevCluster | undefined;
let child: ChildProcess | undefined;

beforeEach(async () => {
  dataDir = mkdtempSync(join(tmpdir(), 'aw-cluster-'));
  base = await freeBase();
});

afterEach(async () => {
  await cluster?.stop();
  cluster = undefined;
  child?.kill('SIGKILL');
  rmSync(dataDir, { recursive: true, force: true });
});

const options = () => ({ dataDir, ports: portsFrom(base), services: [] });

async function start() {
  cluster = await startDevCluster(options());
  return cluster;
}

const namespaced = (api: string, plural: string, name = '') =>
  `http://127.0.0.1:${base + 1}${api}/namespaces/${
    EMBEDDED.namespace
  }/${plural}/${name}`;

async function read(url: string) {
  const response = await fetch(url);
  return { status: response.status, json: await response.json() };
}

/** Runs the program as `npm start` does. */
function runMain(env = {}, args: string[] = []) {
  child = spawn(
    process.execPath,
    ['--import', 'tsx', inRoot('packages/dev-cluster/src/main.ts'), ...args],
    {
      env: {
        ...process.env,
        ...env,
        AGENT_WORKLOADS_DATA_DIR: dataDir,
        AGENT_WORKLOADS_PORT_BASE: String(base),
      },
      stdio: ['ignore', 'pipe', 'pipe'],
    },
  );
  let out = '';
  let err = '';
  child.stdout?.on('data', chunk => {
    out += chunk;
  });
  child.stderr?.on('data', chunk => {
    err += chunk;
  });
  const exited = new Promise<number | null>(resolve =>
    child?.once('exit', code => resolve(code)),
  );
  return { process: child, exited, out: () => out, err: () => err };
}

const recordedPid = (name: string): number =>
  JSON.parse(readFileSync(join(dataDir, `pids/${name}.json`), 'utf8')).pid;

describe('startDevCluster', () => {
  const changeEnvironment = () =>
    read(
      `http://127.0.0.1:${base + 1}/api/v1/namespaces/${
        EMBEDDED.changeNamespace
      }/configmaps/agent-workloads-environment`,
    );

  it('adds the sample repositories once Git is installed, and keeps their branches @exhaustive', async () => {
    vi.stubEnv('PATH', dataDir);
    await start().finally(() => vi.unstubAllEnvs());
    expect((await changeEnvironment()).status).toBe(404);
    await cluster?.stop();

    await start();
    const { allowed_repositories: url } = (await changeEnvironment()).json.data;
    const git = (...args: string[]) =>
      execFileSync('git', ['-C', fileURLToPath(`${url}/orders-api`), ...args], {
        encoding: 'utf8',
      });
    git('branch', 'pushed');
    await cluster?.stop();

    await start();
    expect(git('show', 'pushed:.nvmrc')).toBe('20\n');
    expect(
      readFileSync(join(dataDir, 'repositories/catalog-info.yaml'), 'utf8'),
    ).toContain(`url:${url}/orders-api/tree/HEAD/`);
  });

  it('adds the sample workflow to existing data, unless its namespace is an environment', async () => {
    const server = `http://127.0.0.1:${base + 1}`;
    const name = EMBEDDED.connectedNamespace;
    const restartWith = async (labels: Record<string, string>) => {
      await applyObject(server, {
        apiVersion: 'v1',
        kind: 'Namespace',
        metadata: { name, labels },
      });
      await cluster?.stop();
      await start();
      return read(
        `${server}/apis/argoproj.io/v1alpha1/namespaces/${name}/workflowtemplates/plan-and-apply`,
      );
    };
    cluster = await startDevCluster({ ...options(), environment: false });

    expect(
      await restartWith({ 'agent-workloads.io/environment': 'true' }),
    ).toMatchObject({ status: 404 });
    expect(await restartWith({})).toMatchObject({ status: 200 });
    expect(cluster.store.list(KINDS.CronWorkflow).items).toMatchObject([
      { metadata: { namespace: name }, spec: { suspend: true } },
    ]);
  });

  it('makes an environment with local endpoints and its Secrets', async () => {
    const { kubeconfigPath } = await start();
    expect(statSync(kubeconfigPath).mode.toString(8)).toMatch(/600$/);
    const config = await read(
      namespaced('/api/v1', 'configmaps', 'agent-workloads-environment'),
    );
    expect(config.json.data).toMatchObject({
      agent_image: EMBEDDED.image,
      s3_endpoint: `http://127.0.0.1:${base + 2}`,
      postgres_dsn: `postgresql://127.0.0.1:${base + 3}/agent_checkpoints`,
      allowed_hosts: `127.0.0.1:${base + 6}`,
    });
    const repository = await read(
      namespaced('/api/v1', 'configmaps', 'artifact-repositories'),
    );
    expect(repository.json.data.default).toContain(`127.0.0.1:${base + 2}`);
    const secret = await read(
      namespaced('/api/v1', 'secrets', 'agent-workloads-postgres'),
    );
    expect(Buffer.from(secret.json.data.username, 'base64').toString()).toBe(
      'postgres',
    );
    const template = await read(
      namespaced(
        '/apis/argoproj.io/v1alpha1',
        'workflowtemplates',
        'visual-analysis-template',
      ),
    );
    expect(template.status).toBe(200);
  });

  it('serves our custom resource, and keeps objects and edits over a restart', async () => {
    const workloads = namespaced(
      '/apis/agent-workloads.io/v1alpha1',
      'agentworkloads',
    ).replace(/\/$/, '');
    const first = await start();
    const created = await fetch(workloads, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({
        apiVersion: 'agent-workloads.io/v1alpha1',
        kind: 'AgentWorkload',
        metadata: { name: 'kept' },
        spec: {
          objective: 'Find out.',
          owner: 'group:default/market-research',
          targetUrls: ['http://127.0.0.1/'],
          orchestration: {
            workflowTemplateRef: { name: 'visual-analysis-template' },
          },
        },
      }),
    });
    const { metadata } = await created.json();
    expect(created.status).toBe(201);
    const environment = namespaced(
      '/api/v1',
      'configmaps',
      'agent-workloads-environment',
    );
    const data = { allowed_hosts: 'shop.corp:443' };
    await fetch(`${environment}?fieldManager=kubectl-patch`, {
      method: 'PATCH',
      headers: { 'content-type': 'application/merge-patch+json' },
      body: JSON.stringify({ data }),
    });
    const secret = namespaced('/api/v1', 'secrets', 'agent-workloads-litellm');
    const key = { api_key: btoa('own-key') };
    await fetch(`${secret}?fieldManager=kubectl-patch`, {
      method: 'PATCH',
      headers: { 'content-type': 'application/merge-patch+json' },
      body: JSON.stringify({ data: key }),
    });
    await first.stop();
    await start();
    expect((await read(environment)).json.data).toMatchObject(data);
    expect((await read(secret)).json.data).toEqual(key);
    expect((await read(`${workloads}/kept`)).json.metadata.uid).toBe(
      metadata.uid,
    );
  });

  it("names the user's model in the pipeline, unless its endpoint was patched", async () => {
    const model = { name: 'real', url: new URL('http://127.0.0.1/') };
    async function restartAndReadModel() {
      await cluster?.stop();
      cluster = await startDevCluster({ ...options(), model });
      const { json } = await read(
        namespaced(
          '/apis/argoproj.io/v1alpha1',
          'workflowtemplates',
          'visual-analysis-template',
        ),
      );
      return json.spec.arguments.parameters.find(
        ({ name }: { name: string }) => name === 'model',
      ).value;
    }
    expect(await restartAndReadModel()).toBe('real');
    const environment = namespaced(
      '/api/v1',
      'configmaps',
      'agent-workloads-environment',
    );
    await fetch(`${environment}?fieldManager=kubectl-patch`, {
      method: 'PATCH',
      headers: { 'content-type': 'application/merge-patch+json' },
      body: JSON.stringify({ data: { litellm_url: 'http://litellm.example' } }),
    });
    expect(await restartAndReadModel()).toBe('agent-vision');
  });
});

describe('the program', () => {
  it('says what it is, refuses a second one on its data, takes over after a kill -9, and leaves nothing behind', async () => {
    const main = runMain();
    await until('it is up', () => main.out().includes('"ready":true'));
    expect(main.err()).toContain('not a security boundary');
    const ready = JSON.parse(main.out());
    expect(Object.keys(ready.endpoints).sort()).toEqual(
      ['chrome', 'kubernetes', 'model', 'postgres', 's3', 'shop'].sort(),
    );
    await expect(startDevCluster(options())).rejects.toThrow(
      /used by another embedded cluster \(process \d+\).*AGENT_WORKLOADS_DATA_DIR/,
    );
    const orphans = ['postgres', 'chrome'].map(recordedPid);
    main.process.kill('SIGKILL');
    await main.exited;
    expect(orphans.map(identify)).not.toContain(undefined);

    const next = runMain();
    await until('the next is up', () => next.out().includes('"ready":true'));
    const pids = ['postgres', 'chrome'].map(recordedPid);
    expect(orphans.map(identify)).toEqual([undefined, undefined]);
    next.process.kill('SIGINT');
    expect(await next.exited).toBe(0);
    expect(pids.map(identify)).toEqual([undefined, undefined]);
  });

  it.skipIf(process.platform !== 'linux')(
    'works in the way of other systems, also without a browser @exhaustive',
    async () => {
      symlinkSync('/bin/ps', join(dataDir, 'ps'));
      const env = {
        AGENT_WORKLOADS_PORTABLE: '1',
        PATH: dataDir,
        CHROME_PATH: '',
      };
      const main = runMain(env);
      await until('it is up', () => main.out().includes('"ready":true'));
      expect(JSON.parse(main.out()).endpoints).not.toHaveProperty('chrome');
      const second = runMain(env);
      expect(await second.exited).toBe(1);
      expect(second.err()).toContain('used by another embedded cluster');
      const orphan = recordedPid('postgres');
      main.process.kill('SIGKILL');
      await main.exited;

      const next = runMain(env);
      await until('the next is up', () => next.out().includes('"ready":true'));
      expect(identify(orphan)).toBeUndefined();
      next.process.kill('SIGINT');
      expect(await next.exited).toBe(0);
    },
  );

  it('spends a key only with --model, and does not store it', async () => {
    const apiKey = 'sk-of-the-provider';
    const keys: unknown[] = [];
    const provider = createServer((req, res) => {
      keys.push(req.headers.authorization);
      res.end('{"model":"real"}');
    });
    const env = {
      OPENAI_BASE_URL: await listen(provider, await freePort(), 'the provider'),
      OPENAI_API_KEY: apiKey,
    };
    onTestFinished(() => closeServer(provider));
    async function askAsStep(args: string[]) {
      const main = runMain(env, args);
      await until('it is up', () => main.out().includes('"ready":true'));
      const config = await read(
        namespaced('/api/v1', 'configmaps', 'agent-workloads-environment'),
      );
      const secret = await read(
        namespaced('/api/v1', 'secrets', 'agent-workloads-litellm'),
      );
      const stepKey = atob(secret.json.data.api_key);
      expect(stepKey).not.toBe(apiKey);
      const response = await fetch(
        `${config.json.data.litellm_url}/v1/chat/completions`,
        {
          method: 'POST',
          headers: { authorization: `Bearer ${stepKey}` },
          body: JSON.stringify({ model: 'agent-vision', messages: [] }),
        },
      );
      const { model } = await response.json();
      main.process.kill('SIGINT');
      await main.exited;
      return model;
    }

    expect(await askAsStep(['--model=real'])).toBe('real');
    const filesWithKey = readdirSync(dataDir, {
      recursive: true,
      withFileTypes: true,
    })
      .filter(entry => entry.isFile())
      .map(entry => join(entry.parentPath, entry.name))
      .filter(file => readFileSync(file).includes(apiKey));
    expect(filesWithKey).toEqual([]);
    expect(await askAsStep([])).toBe('embedded-stand-in');
    expect(keys).toEqual([`Bearer ${apiKey}`]);
  });

  it('stops in order when a signal comes in the middle of starting @exhaustive', async () => {
    const main = runMain();
    await until('it starts', () => main.err().includes('services:'));
    main.process.kill('SIGTERM');
    expect(await main.exited).toBe(0);
    await start(); // nothing holds the ports or the data
  });

  it('ends with its reason when PostgreSQL dies', async () => {
    const main = runMain();
    await until('it is up', () => main.out().includes('"ready":true'));
    process.kill(recordedPid('postgres'), 'SIGKILL');
    expect(await main.exited).toBe(1);
    expect(main.err()).toContain('PostgreSQL ended by itself');
  });
});
