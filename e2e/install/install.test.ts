import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { JSDOM } from 'jsdom';
import { stringify } from 'yaml';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { ensureHostNode } from '../../scripts/lib/hostNode';
import { createPortal, root, tarballs } from './createPortal';

const run = promisify(execFile);
const port = 23009;
const token = randomBytes(32).toString('hex');

/** Enough for a busy machine. Each test takes about 10 s. */
const TIMEOUT_MS = 300_000;

let portal: string;
let backend: ChildProcess | undefined;

beforeAll(async () => {
  portal = await createPortal();
});

afterAll(async () => {
  if (backend?.exitCode === null) {
    const ended = new Promise(resolve => backend?.once('exit', resolve));
    backend.kill();
    await ended;
  }
  await rm(portal, { recursive: true, force: true });
});

it('each plugin package fits in a request that Verdaccio accepts by default', async () => {
  // npm sends the tarball as Base64, together with the manifest and the README.
  const limit = 10 * 1024 ** 2 - 100_000;
  const files = (await readdir(tarballs)).filter(name =>
    name.includes('-plugin-'),
  );
  expect(files).not.toEqual([]);
  for (const file of files) {
    const { length } = await readFile(join(tarballs, file), 'base64');
    expect(length, file).toBeLessThan(limit);
  }
});

it(
  'the types of the installed packages fit to an app, a backend and the policy in the guide',
  async () => {
    const guide = join(root, 'docs/how-to/rbac-plugin.md');
    const [, policy = 'missing'] =
      /```ts\n(import[^`]*PermissionPolicy[^`]*)```/.exec(
        await readFile(guide, 'utf8'),
      ) ?? [];
    await writeFile(join(portal, 'policy.ts'), policy);
    const tsc = join(root, 'node_modules/.bin/tsc');
    await run(tsc, ['-p', portal], { timeout: TIMEOUT_MS });
  },
  TIMEOUT_MS,
);

it(
  'an app of the new frontend system shows the page',
  async () => {
    const { outputFiles } = await build({
      entryPoints: [join(portal, 'frontend.tsx')],
      outdir: portal,
      bundle: true,
      write: false,
      jsx: 'automatic',
      loader: { '.svg': 'dataurl' },
      define: { global: 'window', 'process.env.NODE_ENV': '"production"' },
      logLevel: 'silent',
    });
    const script = outputFiles.find(({ path }) => path.endsWith('.js'));
    const { window } = new JSDOM('<!doctype html>', {
      url: 'http://localhost/agent-workloads',
      runScripts: 'outside-only',
      pretendToBeVisual: true,
    });
    window.eval(script?.text ?? '');
    await expect
      .poll(() => window.document.body.textContent, { timeout: TIMEOUT_MS / 2 })
      .toContain('Launch a run');
    window.close();
  },
  TIMEOUT_MS,
);

it(
  'a backend starts the plugin and its modules',
  async () => {
    const config = join(portal, 'app-config.yaml');
    const baseUrl = `http://127.0.0.1:${port}`;
    await writeFile(
      config,
      stringify({
        app: { baseUrl },
        backend: {
          baseUrl,
          listen: { host: '127.0.0.1', port },
          database: { client: 'better-sqlite3', connection: ':memory:' },
          auth: {
            externalAccess: [
              { type: 'static', options: { token, subject: 'test' } },
            ],
          },
        },
        agentWorkloads: {
          clusters: [
            // Nothing listens there.
            {
              name: 'production',
              url: 'https://127.0.0.1:9',
              serviceAccountToken: token,
            },
          ],
          integrity: { key: token },
        },
      }),
    );
    let words = '';
    backend = spawn(
      await ensureHostNode(),
      [
        '--require',
        join(root, 'node_modules/@backstage/cli/config/nodeTransform.cjs'),
        join(portal, 'backend.ts'),
        '--config',
        config,
      ],
      { cwd: portal, stdio: ['ignore', 'pipe', 'pipe'] },
    );
    backend.stdout?.on('data', chunk => (words += chunk));
    backend.stderr?.on('data', chunk => (words += chunk));
    const isReady = () =>
      fetch(`${baseUrl}/.backstage/health/v1/readiness`).then(
        ({ ok }) => ok,
        () => false,
      );
    while (!(await isReady())) {
      if (backend.exitCode !== null) throw new Error(words);
      await sleep(300);
    }
    const response = await fetch(`${baseUrl}/api/agent-workloads/clusters`, {
      headers: { authorization: `Bearer ${token}` },
    });
    expect(await response.json()).toMatchObject({
      items: [{ name: 'production', healthy: false }],
    });
    expect(words).toContain('agent-workload:launch'); // the scaffolder's module
    expect(words).toContain('collator factory for type agent-workload');
    expect(words).toContain('agent-workloads:read-all'); // the catalog's module
  },
  TIMEOUT_MS,
);
