/** Compares 1,000 namespaces that one pattern connects with 20. Run it with `--expose-gc`. */
import { execFileSync, fork, type ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { startOperator, type Operator } from '../contract/engine/startOperator';
import {
  aConnectedNamespace,
  connectCluster,
  SILENT_LOGGER,
  systemClock,
} from './backend';
import { checkLimit } from './checkLimit';
import { PATTERN, RUNS_EACH, toNamespace } from './manyTeams';
import { measurePageBytes, PAGES } from './measurePageBytes';
import { measureHeap } from './teamBackend';

const FEW = 20;
const MANY = Number(process.env.BENCH_COUNT ?? 1_000);
/** During the import, and again after it. Each is in a namespace of its own, because an owner hears only of the first. */
const FAILURES = 9;
const SETTLE_MS = 3_000;
const IDLE_MS = 60_000;
const PATIENCE_MS = 20 * 60_000;

const ENTRY = {
  namespace: PATTERN,
  owner: 'group:default/platform',
  approvers: ['{owner}'],
  templates: [{ name: '*', parameters: ['*'] }],
  showAllRuns: true,
};

interface RequestMessage {
  request: { path: string };
}

/** The path of each call to Kubernetes. */
const calls: string[] = [];
const watches = new Set<unknown>();
subscribe('undici:request:create', message => {
  const { request } = message as RequestMessage;
  if (!/^\/(apis?\/|version)/.test(request.path)) return;
  calls.push(request.path);
  if (request.path.includes('watch=true')) watches.add(request);
});
for (const end of ['trailers', 'error'])
  subscribe(`undici:request:${end}`, message =>
    watches.delete((message as RequestMessage).request),
  );

/** When each notification was sent, by title. */
const notifiedAt = new Map<string, number>();

function startBackend(kubeconfig: string): Promise<Operator> {
  const connection = connectCluster({
    cluster: {
      name: 'embedded',
      access: { kind: 'kubeconfig', path: kubeconfig },
    },
    namespaces: [],
    namespaceSelector: `${LABELS.environment}=true`,
    patterns: [
      {
        ...aConnectedNamespace(ENTRY),
        label: { key: LABELS.connected, value: 'true' },
        excludedNamespaces: [],
      },
    ],
    clusterTemplates: false,
    lease: { namespace: 'default', name: 'bench' },
    clock: systemClock,
    logger: SILENT_LOGGER,
  });
  return startOperator(connection, {
    instance: 'bench',
    approves: () => undefined,
    config: { connectedNamespaces: [ENTRY] },
    backstage: {
      notifications: {
        send: async ({ payload }) =>
          void notifiedAt.set(payload.title, performance.now()),
      },
    },
  });
}

async function until(
  what: string,
  holds: () => boolean | Promise<boolean>,
  pollMs: number,
): Promise<void> {
  const deadline = performance.now() + PATIENCE_MS;
  while (!(await holds())) {
    if (performance.now() > deadline)
      throw new Error(`Gave up waiting until ${what}`);
    await sleep(pollMs);
  }
}

function countImported({ services }: Operator): number {
  const workloads = services.clusters.get('embedded')?.workloads.list() ?? [];
  return workloads.filter(({ status }) => status?.phase === 'Completed').length;
}

/** The milliseconds until the list shows a run that has just failed, and until its owner is notified. */
async function timeFailure(
  { api }: Operator,
  cluster: ChildProcess,
  namespace: string,
) {
  const since = performance.now();
  cluster.send({ namespace, name: 'backup-now' });
  await until(
    `${namespace} shows its failed run`,
    async () =>
      (await api.listWorkloads({ namespace })).items.some(
        ({ phase }) => phase === 'Failed',
      ),
    10,
  );
  const shown = performance.now() - since;
  const title = `Failing: backup in ${namespace}`;
  await until(`"${title}" is sent`, () => notifiedAt.has(title), 10);
  return { shown, notified: (notifiedAt.get(title) ?? NaN) - since };
}

const getMedian = (times: number[]): number =>
  [...times].sort((a, b) => a - b)[Math.floor(times.length / 2)] ?? NaN;

function summarize(times: Array<Awaited<ReturnType<typeof timeFailure>>>) {
  return {
    shown: getMedian(times.map(({ shown }) => shown)),
    notified: getMedian(times.map(({ notified }) => notified)),
    slowest: Math.max(...times.map(({ shown }) => shown)),
  };
}

/** The failures are spread over the first half of the import, in the namespaces whose turn comes last. */
async function measureFailures(
  backend: Operator,
  cluster: ChildProcess,
  count: number,
) {
  const total = count * RUNS_EACH;
  const since = performance.now();
  await until('the import begins', () => countImported(backend) > 0, 100);
  // Argo's times are in seconds, and a run that ends in the second of connecting counts as old.
  await sleep(1_000);
  const busy = [];
  for (let index = 0; index < FAILURES; index++) {
    const due = (total / 2 / FAILURES) * index;
    await until('the import goes on', () => countImported(backend) >= due, 100);
    busy.push(
      await timeFailure(backend, cluster, toNamespace(count - 1 - index)),
    );
  }
  const wasImporting = countImported(backend) < total;
  await until('the import ends', () => countImported(backend) === total, 500);
  const importSeconds = (performance.now() - since) / 1000;
  await sleep(SETTLE_MS);
  const idle = [];
  for (let index = 0; index < FAILURES; index++) {
    idle.push(await timeFailure(backend, cluster, toNamespace(index)));
    await sleep(100);
  }
  return {
    busy: summarize(busy),
    idle: summarize(idle),
    wasImporting,
    importSeconds,
  };
}

async function measureIdle({ services: { db } }: Operator) {
  let statements = 0;
  let open = 0;
  const count = () => (statements += 1);
  calls.length = 0;
  db.on('query', count);
  // A watch is closed for a moment when it is renewed.
  for (
    const end = performance.now() + IDLE_MS;
    performance.now() < end;
    await sleep(1_000)
  )
    open = Math.max(open, watches.size);
  db.removeListener('query', count);
  return { watches: open, calls: calls.length, statements };
}

async function countSetupCalls({ api }: Operator): Promise<number> {
  calls.length = 0;
  await api.getSetup();
  return calls.length;
}

async function measure(count: number) {
  const folder = await mkdtemp(join(tmpdir(), 'bench-'));
  const cluster = fork(join(__dirname, 'manyTeamsCluster.ts'), [
    folder,
    `${count}`,
  ]);
  const exited = once(cluster, 'exit');
  let backend: Operator | undefined;
  try {
    await Promise.race([once(cluster, 'message'), exited]);
    backend = await startBackend(join(folder, 'kubeconfig'));
    const failures = await measureFailures(backend, cluster, count);
    await sleep(SETTLE_MS);
    const idle = await measureIdle(backend);
    const setupCalls = await countSetupCalls(backend);
    const bytes = await measurePageBytes(backend.url);
    return { failures, idle, setupCalls, bytes, heap: measureHeap() };
  } finally {
    await backend?.stop();
    cluster.kill();
    await exited;
    await rm(folder, { recursive: true, force: true });
  }
}

type Measures = Awaited<ReturnType<typeof measure>>;

/** Otherwise, what one backend leaves on the heap would count for the next. */
function measureInNewProcess(count: number): Measures {
  // V8 drops unused bytecode over time, which would hide memory in the longer measurement.
  const args = [
    ...process.execArgv,
    '--no-flush-bytecode',
    __filename,
    `${count}`,
  ];
  return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' }));
}

async function main(): Promise<void> {
  if (process.argv[2]) {
    console.log(JSON.stringify(await measure(Number(process.argv[2]))));
    return;
  }
  const few = measureInNewProcess(FEW);
  const many = measureInNewProcess(MANY);
  const compare = (
    what: string,
    limit: number,
    read: (measures: Measures) => number,
  ) => {
    console.log(
      `${what}: ${read(many)} with ${MANY} namespaces, ${read(
        few,
      )} with ${FEW}`,
    );
    // Counting nothing gives no number, which fails.
    checkLimit(read(many) / read(few), limit, 'times as many');
  };
  compare('watches', 1, ({ idle }) => idle.watches);
  compare('Kubernetes calls in an idle minute', 2, ({ idle }) => idle.calls);
  compare('SQL statements in an idle minute', 2, ({ idle }) => idle.statements);
  compare('calls of one visit to Setup', 2, ({ setupCalls }) => setupCalls);
  for (const page of PAGES)
    compare(`bytes for ${page}`, 2, ({ bytes }) => bytes[page]);

  const { busy, idle, wasImporting, importSeconds } = many.failures;
  console.log(
    `${MANY * RUNS_EACH} old runs are imported in ${Math.round(
      importSeconds,
    )} s`,
  );
  if (!wasImporting)
    throw new Error(
      'The import ended before the last failed run. Raise BENCH_COUNT',
    );
  for (const key of ['shown', 'notified'] as const) {
    console.log(
      `meanwhile, a new failed run is ${key} after ${Math.round(
        busy[key],
      )} ms; afterwards after ${Math.round(idle[key])} ms`,
    );
    checkLimit(busy[key] / idle[key], 3, 'times as long');
  }
  console.log(
    `  the slowest of ${FAILURES} is shown after ${Math.round(
      busy.slowest,
    )} ms, and ${Math.round(idle.slowest)} ms afterwards`,
  );
  const heap = (many.heap - few.heap) / (MANY - FEW) / 1000;
  console.log(
    `${heap.toFixed(0)} KB of heap for each further namespace: ${(
      many.heap / 1e6
    ).toFixed(0)} MB, and ${(few.heap / 1e6).toFixed(0)} MB with ${FEW}`,
  );
  checkLimit(heap, 250, 'KB');
}

void main();
