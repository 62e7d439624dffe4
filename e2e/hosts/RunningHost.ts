import { spawn, type ChildProcess } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { requireChrome } from '@agent-workloads/dev-cluster/src/services/chrome/findChrome';
import { freePort } from '@agent-workloads/dev-cluster/test/ports';
import { chromium, type Browser, type Page } from '@playwright/test';
import { build } from 'esbuild';
import { stringify } from 'yaml';
import { ensureHostNode } from '../../scripts/lib/hostNode';
import { EmbeddedCluster } from '../contract/EmbeddedCluster';
import type { Host } from './installHost';
import { ROOT, type Workspace } from './Workspace';

const START_TIMEOUT_MS = 300_000;
const CONNECTED = 'team-approvers';
const KUBECTL = 'kubectl --kubeconfig kubeconfig --cache-dir .kube';

/** The backend of an installed host, with its own embedded cluster. */
export class RunningHost {
  url = '';
  log = '';
  readonly #cluster = new EmbeddedCluster();
  readonly #isDynamic: boolean;
  #backend?: ChildProcess;
  #browser?: Browser;

  constructor(
    readonly folder: string,
    { plugins }: Host,
  ) {
    this.#isDynamic = plugins === 'exported';
  }

  async start(workspace: Workspace): Promise<void> {
    const kubeconfig = join(this.folder, 'kubeconfig');
    await writeFile(
      kubeconfig,
      await this.#cluster.start({ argo: { images: {} } }),
    );
    for (const manifests of [
      'plugins/agent-workloads-common/crds',
      'install/approvals/namespace',
    ])
      await workspace.run(
        `${KUBECTL} apply --server-side -k "${join(ROOT, manifests)}"`,
        this.folder,
      );
    await workspace.run(
      `${KUBECTL} create namespace ${CONNECTED}`,
      this.folder,
    );
    const port = await freePort();
    this.url = `http://127.0.0.1:${port}`;
    await writeFile(
      join(this.folder, 'app-config.yaml'),
      stringify(this.#buildConfig(port, kubeconfig)),
    );
    await build({
      absWorkingDir: this.folder,
      entryPoints: ['main.ts'],
      outfile: 'main.cjs',
      bundle: true,
      platform: 'node',
      packages: 'external',
    });
    const backend = spawn(await ensureHostNode(), ['main.cjs'], {
      cwd: this.folder,
      // An inherited NODE_PATH could provide packages that the host lacks.
      env: { PATH: process.env.PATH, NODE_OPTIONS: '--no-node-snapshot' },
    });
    this.#backend = backend;
    for (const stream of [backend.stdout, backend.stderr])
      stream.on('data', chunk => (this.log += chunk));
    const deadline = Date.now() + START_TIMEOUT_MS;
    const isReady = () =>
      fetch(`${this.url}/.backstage/health/v1/readiness`).then(
        ({ ok }) => ok,
        () => false,
      );
    while (!(await isReady())) {
      if (backend.exitCode !== null || Date.now() > deadline)
        throw new Error(this.log);
      await sleep(300);
    }
  }

  /** Starts a Workflow in the connected namespace, as its team would. */
  async submit(workspace: Workspace, name: string): Promise<void> {
    const workflow = {
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'Workflow',
      metadata: { name, namespace: CONNECTED },
      spec: {
        entrypoint: 'main',
        templates: [{ name: 'main', suspend: { duration: '1' } }],
      },
    };
    await writeFile(join(this.folder, 'workflow.yaml'), stringify(workflow));
    await workspace.run(
      `${KUBECTL} apply --server-side -f workflow.yaml`,
      this.folder,
    );
  }

  /** Bundles the host's app, and opens one of its pages as the approver. */
  async openPage(url: string): Promise<Page> {
    const outfile = join(this.folder, 'app.js');
    await build({
      entryPoints: [
        join(this.folder, this.#isDynamic ? 'dynamicApp.ts' : 'staticApp.ts'),
      ],
      outfile,
      bundle: true,
      // Only the catalog's CSV export needs it.
      external: ['stream'],
      jsx: 'automatic',
      loader: { '.svg': 'dataurl' },
      define: {
        global: 'window',
        'process.env.NODE_ENV': '"production"',
        'process.env': '{}',
      },
      logLevel: 'silent',
    });
    this.#browser ??= await chromium.launch({
      executablePath: await requireChrome(),
    });
    const page = await this.#browser.newPage();
    page.setDefaultTimeout(60_000);
    page.on('pageerror', ({ stack }) => (this.log += `Browser: ${stack}\n`));
    await page.route(url, route =>
      route.fulfill({
        contentType: 'text/html',
        body: '<!doctype html><body>',
      }),
    );
    await page.goto(url);
    await page.addScriptTag({ path: outfile });
    return page;
  }

  async stop(): Promise<void> {
    await this.#browser?.close();
    if (this.#backend?.kill('SIGKILL')) await once(this.#backend, 'exit');
    await this.#cluster.stop();
    await writeFile(join(this.folder, 'host.log'), this.log);
  }

  #buildConfig(port: number, kubeconfig: string): object {
    const schedule = { frequency: { seconds: 5 }, timeout: { minutes: 1 } };
    return {
      app: { baseUrl: this.url },
      backend: {
        baseUrl: this.url,
        listen: { host: '127.0.0.1', port },
        database: { client: 'better-sqlite3', connection: ':memory:' },
        actions: { pluginSources: ['agent-workloads', 'scaffolder'] },
      },
      ...(this.#isDynamic && {
        dynamicPlugins: { rootDirectory: 'dynamic-plugins' },
      }),
      auth: { providers: { development: {} } },
      catalog: {
        rules: [
          { allow: ['Group', 'Location', 'Resource', 'Template', 'User'] },
        ],
        locations: [
          { type: 'file', target: join(this.folder, 'catalog.yaml') },
        ],
      },
      scaffolder: { taskRecovery: { enabled: true } },
      search: { collators: { agentWorkloads: { schedule } } },
      agentWorkloads: {
        clusters: [{ name: 'embedded', kubeconfig }],
        namespaceSelector: 'agent-workloads.io/environment=true',
        connectedNamespaces: [
          {
            namespace: CONNECTED,
            owner: 'group:default/approvers',
            readOnly: true,
          },
        ],
        reconciler: { leaseNamespace: 'default' },
        integrity: { key: randomBytes(32).toString('hex') },
        defaults: { approvers: ['group:default/approvers'] },
        approvals: {
          cluster: 'embedded',
          namespace: 'agent-workloads-approvals',
        },
      },
    };
  }
}
