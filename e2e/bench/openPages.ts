/**
 * Records what real pages request in Chrome: beside other teams' runs, and with 500 environments against 20. It needs a
 * running `npm start`, with its sample gate still waiting.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import {
  ARGO_API_VERSION,
  ENVIRONMENT_CONFIGMAP,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { requireChrome } from '@agent-workloads/dev-cluster/src/services/chrome/findChrome';
import { type Browser, chromium } from '@playwright/test';
import { EmbeddedApi } from '../browser/EmbeddedApi';
import { until } from '../cluster/tests/support/until';
import { Person, refOf } from '../Person';
import { checkLimit } from './checkLimit';

const PORTAL = process.env.PORTAL_URL ?? 'http://localhost:7007';
const API = '/api/agent-workloads';
const SIDEBAR = '/workloads?waitingForMe=true&limit=1';
const DEMO = refOf('').namespace;
/** A connected namespace that records all runs. */
const BUSY = 'team-platform';
const FEW = 20;
const MANY = Number(process.env.BENCH_COUNT ?? 500);
const PIPELINES = ['first', 'second', 'third'];
const QUIET_MS = 4_000;
const MINUTE_MS = 60_000;
const PATIENCE_MS = 300_000;

type KubeObject = { metadata: { name: string; uid?: string } };

const cluster = new EmbeddedApi();
const toArgoPath = (namespace: string, plural: string) =>
  `/apis/${ARGO_API_VERSION}/namespaces/${namespace}/${plural}`;
const toNamespace = (index: number) => `team-bench-${index}`;

/** Opens a page, and waits until it has loaded. It goes on recording each request to the plugin. */
async function open(browser: Browser, path: string, user = 'petra') {
  const page = await browser.newPage();
  const requests: Array<{ at: number; path: string }> = [];
  const sizes = new Map<string, Promise<number>>();
  await page.addInitScript(
    `localStorage.setItem('agent-workloads.development-user', 'user:default/${user}')`,
  );
  page.on('request', request => {
    const [, asked] = request.url().split(API);
    if (asked && asked !== SIDEBAR)
      requests.push({ at: Date.now(), path: asked });
  });
  page.on('response', response => {
    if (!response.url().includes(API)) return;
    if (response.status() >= 400)
      console.log(`  ${response.url()} answers ${response.status()}`);
    const size = response.body().then(
      ({ length }) => length,
      () => 0,
    );
    if (!sizes.has(response.url())) sizes.set(response.url(), size);
  });
  await page.goto(PORTAL + path, { timeout: PATIENCE_MS });
  await until(
    `${path} has loaded`,
    async () =>
      Date.now() - (requests.at(-1)?.at ?? Infinity) > QUIET_MS ||
      // A waiting gate polls fast until the first signal arrives.
      Date.now() - (requests[0]?.at ?? Infinity) > 4 * QUIET_MS,
    PATIENCE_MS,
  );
  return { page, requests, sizes };
}

const startRun = (name: string) =>
  cluster.create(toArgoPath(BUSY, 'workflows'), {
    apiVersion: ARGO_API_VERSION,
    kind: 'Workflow',
    metadata: { name },
    spec: {
      entrypoint: 'main',
      templates: [{ name: 'main', suspend: { duration: '1' } }],
    },
  });

/** Returns the name of a run that is only in History. */
async function archiveRun({ client }: Person): Promise<string> {
  const workflow = `archived-${Date.now()}`;
  await startRun(workflow);
  const run = await until(
    `${workflow} has completed`,
    async () =>
      (await client.listWorkloads({ q: workflow })).items.find(
        ({ phase }) => phase === 'Completed',
      ),
    PATIENCE_MS,
  );
  await cluster.delete(`${toArgoPath(BUSY, 'workflows')}/${workflow}`);
  await cluster.delete(
    `/apis/agent-workloads.io/v1alpha1/namespaces/${BUSY}/agentworkloads/${run.name}`,
  );
  await until(
    `${run.name} is archived`,
    async () => (await client.getWorkload(run)).archived,
    PATIENCE_MS,
  );
  return run.name;
}

async function countRequests(
  browser: Browser,
  petra: Person,
  gate: string,
): Promise<void> {
  const archived = await archiveRun(petra);
  // Its page looks for late files once, a minute after the end.
  const filesAreFinal = sleep(MINUTE_MS);
  const [job] = (await petra.client.listJobs({})).items.filter(
    ({ kind }) => kind === 'CronWorkflow',
  );
  if (!job) throw new Error('The sample CronWorkflow is missing');
  const paths = {
    'the current list, for reference': '',
    'a search in History': `?archived=true&q=${archived}`,
    Decided: '/approvals?view=decided',
    Jobs: '/schedules',
    "a job's page": `/cron-workflows/embedded/${job.namespace}/${job.name}`,
    Pipelines: '/pipelines',
    "a pipeline's page": `/pipelines/embedded/${DEMO}/refunds/runs`,
    'a waiting gate': gate,
    'an archived run': `/embedded/${BUSY}/${archived}`,
  };
  const tabs = [];
  for (const [name, path] of Object.entries(paths))
    tabs.push({ name, ...(await open(browser, `/agent-workloads${path}`)) });
  await filesAreFinal;
  // The count starts once the first signals have reached each page.
  const since = Date.now() + 2 * QUIET_MS;
  while (Date.now() < since + MINUTE_MS)
    await Promise.all([startRun(`unrelated-${Date.now()}`), sleep(1_000)]);
  for (const [index, { name, page, requests }] of tabs.entries()) {
    const asked = requests
      .filter(({ at }) => at >= since && at < since + MINUTE_MS)
      .map(({ path }) => path.split('?')[0]);
    console.log(
      `${name}: ${asked.length} requests a minute (${[...new Set(asked)].join(
        ' ',
      )})`,
    );
    if (index > 0) checkLimit(asked.length, 4, 'requests');
    else if (asked.length < 10)
      throw new Error("The list doesn't follow the runs, so no signals arrive");
    await page.close();
  }
}

/** Copies the example environment's ConfigMap, with three copies of its refund pipeline. */
async function addEnvironments(
  { client }: Person,
  from: number,
  to: number,
): Promise<void> {
  const toConfigMaps = (namespace: string) =>
    `/api/v1/namespaces/${namespace}/configmaps`;
  const configMap = await cluster.get<KubeObject>(
    `${toConfigMaps(DEMO)}/${ENVIRONMENT_CONFIGMAP}`,
  );
  const pipeline = await cluster.get<KubeObject>(
    `${toArgoPath(DEMO, 'workflowtemplates')}/refunds`,
  );
  for (let index = from; index < to; index++) {
    const namespace = toNamespace(index);
    const copy = (object: KubeObject | undefined, name: string) => ({
      ...object,
      metadata: {
        ...object?.metadata,
        namespace,
        name,
        uid: undefined,
        resourceVersion: undefined,
        managedFields: undefined,
      },
    });
    await cluster.create('/api/v1/namespaces', {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name: namespace, labels: { [LABELS.environment]: 'true' } },
    });
    await cluster.create(
      toConfigMaps(namespace),
      copy(configMap, ENVIRONMENT_CONFIGMAP),
    );
    for (const name of PIPELINES)
      await cluster.create(
        toArgoPath(namespace, 'workflowtemplates'),
        copy(pipeline, name),
      );
  }
  await until(
    `the backend lists ${to} environments`,
    async () => {
      const query = { text: 'team-bench-', limit: 1 };
      const { total, incomplete } = await client.listPipelines({ query });
      return total === to * PIPELINES.length && incomplete.length === 0;
    },
    PATIENCE_MS,
  );
}

async function compareBytes(
  browser: Browser,
  petra: Person,
  gate: string,
): Promise<void> {
  const paths = {
    'the list': '',
    'a gate': gate,
    Pipelines: '/pipelines',
    'the launch form': '/launch',
  };
  const measure = () =>
    Promise.all(
      Object.values(paths).map(async path => {
        // Rita may launch in all of them, which fills the launch form.
        const { page, sizes } = await open(
          browser,
          `/agent-workloads${path}`,
          'rita',
        );
        const bytes = await Promise.all(sizes.values());
        await page.close();
        return bytes.reduce((sum, each) => sum + each, 0);
      }),
    );
  try {
    await addEnvironments(petra, 0, FEW);
    const few = await measure();
    await addEnvironments(petra, FEW, MANY);
    const many = await measure();
    for (const [index, name] of Object.keys(paths).entries()) {
      console.log(
        `bytes for ${name}: ${many[index]} with ${MANY} environments, ${few[index]} with ${FEW}`,
      );
      checkLimit(
        Number(many[index]) / Number(few[index]),
        1.5,
        'times as many',
      );
    }
  } finally {
    for (let index = 0; index < MANY; index++)
      await cluster.delete(`/api/v1/namespaces/${toNamespace(index)}`);
  }
}

async function main(): Promise<void> {
  const petra = await Person.signIn(PORTAL, 'petra');
  const gate = `/embedded/${DEMO}/refunds/gate`;
  await until(
    'the sample run refunds waits at its gate',
    async () =>
      (await petra.client.listWorkloads({ namespace: DEMO })).items.some(
        ({ name, phase }) => name === 'refunds' && phase === 'Suspended',
      ),
    PATIENCE_MS,
  );
  const browser = await chromium.launch({
    executablePath: process.env.CHROME_PATH ?? (await requireChrome()),
    args: ['--no-sandbox', '--disable-gpu'],
  });
  try {
    const only = process.env.BENCH_ONLY;
    if (only !== 'bytes') await countRequests(browser, petra, gate);
    if (only !== 'requests') await compareBytes(browser, petra, gate);
  } finally {
    await browser.close();
  }
}

void main();
