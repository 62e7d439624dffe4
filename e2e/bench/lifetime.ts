/** Takes runs from their launch through a vote to their cleanup, with PostgreSQL and OPA. Measures what they leave behind. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Knex } from 'knex';
import { migrate, RegoPolicyEvaluator, SimulatedPortal } from './backend';
import { checkLimit } from './checkLimit';
import { withDatabases } from './withDatabases';

const COUNT = Number(process.env.BENCH_COUNT ?? 5_000);
const FIRST = Math.ceil(COUNT / 10);
const HALF = Math.ceil(COUNT / 2);
const RUNS_PER_DAY = 50;
const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;

interface Sample {
  heap: number;
  tables: Map<string, { rows: number; bytes: number }>;
}

/** Every fifth run is an approval request. None is left in the cluster afterwards. */
async function playRuns(portal: SimulatedPortal, from: number, to: number) {
  for (let first = from; first < to; first += RUNS_PER_DAY) {
    for (let i = first; i < Math.min(first + RUNS_PER_DAY, to); i++)
      if (i % 5 === 4) await portal.requestApproval(`request-${i}`);
      else await portal.launch(`run-${i}`);
    await portal.pass(MINUTE_MS);
    await portal.pass(MINUTE_MS);
    await portal.approveAll();
    await portal.pass(MINUTE_MS);
    await portal.pass(DAY_MS + MINUTE_MS);
    const left = portal.cluster.countObjects();
    if (Object.values(left).some(count => count > 0))
      throw new Error(
        [`The cleanup left ${JSON.stringify(left)}`, ...portal.warnings].join(
          '\n',
        ),
      );
  }
}

async function measureHeap(): Promise<number> {
  if (!globalThis.gc) throw new Error('Run this with node --expose-gc');
  // Finalizers run between collections, and release more.
  for (let round = 0; round < 5; round++) {
    await sleep(100);
    globalThis.gc();
  }
  return process.memoryUsage().heapUsed;
}

async function measureTables(db: Knex): Promise<Sample['tables']> {
  // Dead rows would count otherwise, depending on when autovacuum last ran.
  await db.raw('vacuum full analyze');
  const names: string[] = await db('pg_tables')
    .where({ schemaname: 'public' })
    .orderBy('tablename')
    .pluck('tablename');
  const tables: Sample['tables'] = new Map();
  for (const name of names) {
    const {
      rows: [size],
    } = await db.raw(
      'select count(*), pg_total_relation_size(?) as bytes from ??',
      [name, name],
    );
    tables.set(name, { rows: Number(size.count), bytes: Number(size.bytes) });
  }
  return tables;
}

async function measure(
  portal: SimulatedPortal,
  db: Knex,
  from: number,
  to: number,
): Promise<Sample> {
  const [cpuBefore, before] = [process.cpuUsage(), { ...portal.calls }];
  await playRuns(portal, from, to);
  const { user, system } = process.cpuUsage(cpuBefore);
  const perRun = (total: number) => (total / (to - from)).toFixed(1);
  const calls = (kind: keyof typeof before) =>
    perRun(portal.calls[kind] - before[kind]);
  const costs = [
    `${perRun((user + system) / 1000)} ms of CPU`,
    `${calls('kubernetes')} Kubernetes calls`,
    `${calls('sql')} SQL statements`,
    `${calls('s3')} S3 calls`,
    `${calls('notifications')} notifications`,
  ];
  console.log(`runs ${from + 1} to ${to}, each: ${costs.join(', ')}`);
  const [completed] = await db('attempts')
    .where({ phase: 'Completed' })
    .count();
  if (Number(completed?.count) !== to)
    throw new Error(`Only ${completed?.count} of ${to} runs have completed`);
  if (portal.calls.notifications < to)
    throw new Error('Some runs sent no notification');
  return { tables: await measureTables(db), heap: await measureHeap() };
}

function report(first: Sample, half: Sample, last: Sample): void {
  const perRun = (growth: number, digits = 0) =>
    (growth / (COUNT - FIRST)).toFixed(digits);
  const [small, large] = [first, last].map(({ heap }) =>
    (heap / 1e6).toFixed(1),
  );
  const percent = (last.heap / first.heap - 1) * 100;
  const growth = `${percent.toFixed(1)} %, ${perRun(
    last.heap - first.heap,
  )} bytes per run`;
  console.log(
    `heap: ${small} MB after ${FIRST} runs, ${large} MB after ${COUNT} (${growth})`,
  );
  // A young process still releases memory from its startup, which could hide a leak.
  const late = (last.heap - half.heap) / (COUNT - HALF);
  console.log(`  ${late.toFixed(0)} bytes per run in the second half`);
  checkLimit(percent, 10, '%');
  console.log('growth per run, with indexes and without history.retention:');
  const unchanged: string[] = [];
  for (const [name, { rows, bytes }] of last.tables) {
    const before = first.tables.get(name) ?? { rows: 0, bytes: 0 };
    const added = perRun(rows - before.rows, 2);
    const size = perRun(bytes - before.bytes);
    if (rows === before.rows) unchanged.push(name);
    else console.log(`  ${name}: ${added} rows, ${size} bytes`);
  }
  console.log(`  no new rows: ${unchanged.join(', ')}`);
}

async function main([db]: Knex[]): Promise<void> {
  if (!db) throw new Error('There is no database');
  const policy = new RegoPolicyEvaluator({ timeoutMs: 30_000 });
  const portal = new SimulatedPortal(db, policy);
  try {
    await Promise.all([migrate(db), policy.compile()]);
    await portal.start({ cleanup: { after: { days: 1 } } });
    const first = await measure(portal, db, 0, FIRST);
    const half = await measure(portal, db, FIRST, HALF);
    report(first, half, await measure(portal, db, HALF, COUNT));
    portal.warnings.forEach(warning => console.log(`warning: ${warning}`));
  } finally {
    await portal.stop();
    await policy.stop();
  }
}

void withDatabases(1, main);
