/** Measures what a team's other Workflows cost in a connected namespace. Run it with `--expose-gc`. */
import { execFileSync, fork } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Operator } from '../contract/engine/startOperator';
import { aTeamWorkflow, NAMESPACE } from './aTeamWorkflow';
import { checkLimit } from './checkLimit';
import { measureHeap, startBackend, timeInbox } from './teamBackend';

const COUNT = 5_000;
const GATES = 20;
const IDLE_MS = 5_000;

/** Includes refused requests. The leader renews its Lease whatever the namespace holds. */
let clusterWrites = 0;
subscribe('undici:request:create', message => {
  const { method, path } = (
    message as { request: Record<'method' | 'path', string> }
  ).request;
  if (method !== 'GET' && !path.includes('/leases')) clusterWrites += 1;
});

/** Leaves out the restore marker, which a timer writes. */
async function countRows({ services: { db } }: Operator): Promise<number> {
  let rows = 0;
  for (const table of await db('sqlite_master')
    .where({ type: 'table' })
    .whereNot({ name: 'restore_markers' })
    .pluck('name'))
    rows += (await db(table)).length;
  return rows;
}

async function measure(count: number) {
  const folder = await mkdtemp(join(tmpdir(), 'bench-'));
  const cluster = fork(join(__dirname, 'teamCluster.ts'), [folder, `${count}`]);
  const exited = once(cluster, 'exit');
  let backend: Operator | undefined;
  try {
    await Promise.race([once(cluster, 'message'), exited]);
    const since = performance.now();
    backend = await startBackend(join(folder, 'kubeconfig'));
    const { clusterClients } = backend.services;
    while (!clusterClients[0]?.store.externalWorkflows.hasSynced(NAMESPACE))
      await sleep(10);
    const startSeconds = (performance.now() - since) / 1000;
    await sleep(IDLE_MS);
    const heap = measureHeap();
    const writes = clusterWrites;
    const rows = await countRows(backend);
    const times = [];
    for (let index = 0; index < GATES; index++) {
      cluster.send(`gate-${index}`);
      times.push(await timeInbox(backend, `gate-${index}`));
      await sleep(100);
    }
    if (clusterWrites === writes)
      throw new Error("The benchmark doesn't see the backend's writes");
    times.sort((a, b) => a - b);
    return {
      startSeconds,
      heap,
      writes,
      rows,
      median: times[GATES / 2] ?? NaN,
      slowest: Math.max(...times),
    };
  } finally {
    await backend?.stop();
    cluster.kill();
    await exited;
    await rm(folder, { recursive: true, force: true });
  }
}

/** Otherwise, what one backend leaves on the heap would count for the next. */
function measureInNewProcess(
  count: number,
): Awaited<ReturnType<typeof measure>> {
  // V8 drops unused bytecode over time, which would hide memory in the longer measurement.
  const args = [
    ...process.execArgv,
    '--no-flush-bytecode',
    __filename,
    `${count}`,
  ];
  return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' }));
}

/** The sizes of one Workflow as JSON, and on the heap of a cache that keeps it whole. */
function measureWhole(): { json: number; heap: number } {
  const toJson = (index: number) =>
    JSON.stringify(aTeamWorkflow(`other-${index}`, 'delayed'));
  const before = measureHeap();
  const kept = Array.from({ length: 1000 }, (_, index) =>
    JSON.parse(toJson(index)),
  );
  return {
    json: toJson(0).length,
    heap: (measureHeap() - before) / kept.length,
  };
}

const formatSize = (bytes: number) => `${(bytes / 1000).toFixed(2)} KB`;

async function main(): Promise<void> {
  if (process.argv[2]) {
    console.log(JSON.stringify(await measure(Number(process.argv[2]))));
    return;
  }
  const whole = measureWhole();
  const empty = measureInNewProcess(0);
  const full = measureInNewProcess(COUNT);

  const rows = full.rows - empty.rows;
  console.log(
    `${COUNT} other Workflows of ${formatSize(whole.json)}: ${
      full.writes
    } writes to the cluster, ${rows} rows in the database`,
  );
  checkLimit(full.writes, 0, 'writes');
  checkLimit(rows, 0, 'rows');
  console.log(
    `listed after ${full.startSeconds.toFixed(
      1,
    )} s; an empty namespace after ${empty.startSeconds.toFixed(1)} s`,
  );
  const heap = (full.heap - empty.heap) / COUNT;
  console.log(
    `${formatSize(heap)} of heap for each; a whole one takes ${formatSize(
      whole.heap,
    )}`,
  );
  checkLimit(heap / 1000, 10, 'KB');
  const [median, slowest, reference] = [
    full.median,
    full.slowest,
    empty.median,
  ].map(Math.round);
  console.log(
    `a new gate is in the inbox after ${median} ms (slowest of ${GATES}: ${slowest} ms); in an empty namespace after ${reference} ms`,
  );
  checkLimit(full.slowest, 2000, 'ms');
}

void main();
