/** Measures what `showAllRuns` costs with thousands of runs without a gate. Run it with `--expose-gc`. */
import { fork, type ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import type { Operator } from '../contract/engine/startOperator';
import { aJobRun, getNow, LAST_STAGE } from './aJobRun';
import { checkLimit } from './checkLimit';
import { measureHeap, startBackend, timeInbox } from './teamBackend';
import type { FailureMessage, StageMessage } from './teamCluster';

const COUNT = Number(process.env.BENCH_COUNT ?? 5_000);
/** So many runs start at once. */
const WAVE = 100;
const EARLY_COUNT = Math.ceil((COUNT * 0.4) / WAVE) * WAVE;
const GATES = 20;
/** A day of a job that runs every minute. */
const FAILURES = 1_440;
const IDLE_MS = 3_000;
const PATIENCE_MS = 180_000;

// V8 drops unused bytecode over time, which would hide growth.
setFlagsFromString('--no-flush-bytecode');

/** By method and resource. It leaves out only the leader's Lease, which is renewed whatever the namespace holds. */
const calls = new Map<string, number>();
subscribe('undici:request:create', message => {
  const { method, path } = (
    message as { request: Record<'method' | 'path', string> }
  ).request;
  if (!/^\/apis?\//.test(path) || path.includes('/leases/bench')) return;
  const [, resource = 'other', subresource = ''] =
    /\/namespaces\/[^/]+\/(\w+)(?:\/[^/?]+(\/\w+))?/.exec(path) ?? [];
  const key = `${method} ${resource}${subresource}${
    path.includes('dryRun') ? ' (dry run)' : ''
  }`;
  calls.set(key, (calls.get(key) ?? 0) + 1);
});

/** Lets a wave of runs go through their steps, slowly enough for the backend to see each. Returns the gate's time. */
async function playWave(
  backend: Operator,
  cluster: ChildProcess,
  first: number,
): Promise<number> {
  const names = Array.from({ length: WAVE }, (_, i) => `backup-${first + i}`);
  const startedAt = getNow();
  let gateMs = NaN;
  for (let stage = 0; stage <= LAST_STAGE; stage++) {
    cluster.send({ names, stage, startedAt } satisfies StageMessage);
    await once(cluster, 'message');
    if (stage === 0) {
      // The whole wave is ahead of it.
      cluster.send(`gate-${first}`);
      gateMs = await timeInbox(backend, `gate-${first}`);
    }
    await untilShown(backend, names, stage);
  }
  return gateMs;
}

async function untilShown(
  { api }: Operator,
  names: string[],
  stage: number,
): Promise<void> {
  const { progress, phase } = {
    phase: 'Pending',
    progress: '',
    ...aJobRun('', stage, '').status,
  };
  const since = performance.now();
  for (; performance.now() - since < PATIENCE_MS; await sleep(500)) {
    const { items } = await api.listWorkloads({
      pipeline: 'backup',
      limit: WAVE,
    });
    const shown = items.filter(
      run =>
        names.includes(run.external?.workflowName ?? '') &&
        run.argoPhase === phase &&
        (!progress ||
          `${run.progress?.done}/${run.progress?.total}` === progress),
    );
    if (shown.length === names.length) return;
  }
  throw new Error(
    `The list never showed the progress ${progress} of ${names[0]} and its wave`,
  );
}

const getMedian = (times: number[]): number =>
  Math.round(
    [...times].sort((a, b) => a - b)[Math.floor(times.length / 2)] ?? NaN,
  );

async function measure(
  backend: Operator,
  cluster: ChildProcess,
): Promise<void> {
  const empty = [];
  for (let index = 0; index < 2 * GATES; index++) {
    cluster.send(`first-gate-${index}`);
    empty.push(await timeInbox(backend, `first-gate-${index}`));
    await sleep(100);
  }
  // The first ones only warm up the code.
  empty.splice(0, GATES);
  const full = [];
  let earlyHeap = NaN;
  const since = performance.now();
  for (let played = 0; played < COUNT; played += WAVE) {
    if (played === EARLY_COUNT) {
      await sleep(IDLE_MS);
      earlyHeap = measureHeap();
      // From here on, each new record pushes an old one out.
      calls.clear();
    }
    full.push(await playWave(backend, cluster, played));
  }
  await sleep(IDLE_MS);
  const heap = measureHeap();
  const perRun = (count: number) => count / (COUNT - EARLY_COUNT);
  const total = perRun(
    [...calls.values()].reduce((sum, each) => sum + each, 0),
  );
  const query = { pipeline: 'backup', limit: 1 };
  const live = await backend.api.listWorkloads(query);
  const archived = await backend.api.listWorkloads({
    ...query,
    archived: true,
  });

  console.log(
    `${COUNT} runs in ${Math.round((performance.now() - since) / 1000)} s: ${
      archived.total
    } in the archive, ${live.total} in the cluster`,
  );
  checkLimit(Math.abs(COUNT - archived.total), 0, 'lost or doubled runs');
  console.log(
    `${total.toFixed(
      2,
    )} Kubernetes calls for each run after the first ${EARLY_COUNT}`,
  );
  for (const [call, count] of calls)
    console.log(`  ${perRun(count).toFixed(2)} ${call}`);
  checkLimit(total || NaN, 12, 'calls');
  console.log(
    `${(heap / 1e6).toFixed(1)} MB of heap; ${(earlyHeap / 1e6).toFixed(
      1,
    )} MB after ${EARLY_COUNT}`,
  );
  checkLimit(heap / earlyHeap, 1.1, 'times as much');
  console.log(
    `behind ${WAVE} new runs, a gate is in the inbox after ${getMedian(
      full,
    )} ms; in an empty namespace after ${getMedian(empty)} ms`,
  );
  checkLimit(getMedian(full) / getMedian(empty), 2, 'times as long');
}

/** A frequent job must not bury another one's failure, in the list or at the limit of records. */
async function measureFirstPage(
  { api }: Operator,
  cluster: ChildProcess,
): Promise<void> {
  const fail = async (cronWorkflow: string, first: number, count: number) => {
    const names = Array.from(
      { length: count },
      (_, i) => `${cronWorkflow}-${first + i}`,
    );
    cluster.send({ names, cronWorkflow } satisfies FailureMessage);
    await once(cluster, 'message');
    const query = {
      cronWorkflow,
      archived: true,
      state: ['Failed' as const],
      limit: 1,
    };
    const since = performance.now();
    while ((await api.listWorkloads(query)).total < first + count) {
      if (performance.now() - since > PATIENCE_MS)
        throw new Error(
          `The archive never had all failures of ${cronWorkflow}`,
        );
      await sleep(200);
    }
  };
  await fail('nightly', 0, 1);
  for (let first = 0; first < FAILURES; first += WAVE)
    await fail('minutely', first, Math.min(WAVE, FAILURES - first));
  const { items } = await api.listWorkloads({ groupCronWorkflows: true });
  const rows = items.map(({ external }) => external?.cronWorkflow);
  const row = rows.indexOf('nightly') + 1;
  console.log(
    `after ${FAILURES} failures of another job, the nightly job's failure is in row ${row}`,
  );
  checkLimit(row || NaN, 2, 'rows');
}

async function main(): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'bench-'));
  const cluster = fork(join(__dirname, 'teamCluster.ts'), [folder, '0']);
  const exited = once(cluster, 'exit');
  let backend: Operator | undefined;
  try {
    await Promise.race([once(cluster, 'message'), exited]);
    backend = await startBackend(join(folder, 'kubeconfig'), {
      showAllRuns: true,
    });
    await measure(backend, cluster);
    await measureFirstPage(backend, cluster);
  } finally {
    await backend?.stop();
    cluster.kill();
    await exited;
    await rm(folder, { recursive: true, force: true });
  }
}

void main();
