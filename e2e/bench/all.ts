/**
 * Drives every operation of the API, the MCP tools, the template actions and the main pages, with a usual data set and
 * one ten times as large. e2e/README.md describes its variables.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { portsFrom } from '@agent-workloads/dev-cluster/src/config';
import { startDevCluster } from '@agent-workloads/dev-cluster/src/startDevCluster';
import { freeBase } from '@agent-workloads/dev-cluster/test/ports';
import { Person } from '../Person';
import { createDataSet, type DataSet } from './all/dataSet';
import { type Costs, untilQuiet } from './all/measure';
import { measureReads, measureWrites } from './all/operations';
import { measurePages } from './all/pages';
import { Portal } from './all/Portal';
import { formatReport, listFailures } from './all/report';
import { measureTemplates, measureTools } from './all/tools';
import { createExamples } from './createExamples';
import { startCountedBackend } from './startCountedBackend';

const { env } = process;
const fromUser = (path: string) => resolve(env.INIT_CWD ?? '.', path);
const CHECKOUT = fromUser(env.BENCH_CHECKOUT ?? join(__dirname, '../..'));
const SCALES = (env.BENCH_SCALES ?? '1,10').split(',').map(Number);
const SEED = env.BENCH_SEED ?? 'usual';
const ONLY = new RegExp(env.BENCH_ONLY ?? '');
/** After a start, the backend reconciles every run. */
const START_MS = 180_000;

async function measureDataSet(scale: number, dataDir: string): Promise<Costs> {
  const file = join(dataDir, 'data-set.json');
  const kept: { base: number; data: DataSet } | undefined = existsSync(file)
    ? JSON.parse(readFileSync(file, 'utf8'))
    : undefined;
  // Environments store the address of their S3 server.
  const base = kept?.base ?? (await freeBase());
  await using parts = new AsyncDisposableStack();
  const cluster = await startDevCluster({
    dataDir,
    ports: portsFrom(base),
    services: ['postgres', 's3', 'model', 'shop'],
  });
  parts.defer(() => cluster.stop());
  const { store } = cluster;
  if (!kept) await createExamples(store);
  const backend = await startCountedBackend(CHECKOUT, cluster, {
    base,
    dataDir,
  });
  parts.defer(() => backend.stop());
  const petra = await Person.signIn(backend.url, 'petra');
  await petra.untilTemplate('pipeline-environment');
  await petra.untilTemplate('new-pipeline');
  const portal = new Portal(backend.url);
  const data =
    kept?.data ?? (await createDataSet(portal, store, { scale, seed: SEED }));
  writeFileSync(file, JSON.stringify({ base, data }));
  await untilQuiet(backend, { patienceMs: START_MS, quietMs: 3_000 });

  const isSelected = (name: string) => ONLY.test(name);
  const costs: Costs = new Map();
  // Writes come last, because they add to the data.
  for (const measure of [
    measureReads,
    measurePages,
    measureTools,
    measureTemplates,
    measureWrites,
  ]) {
    console.log(`${scale} × the usual data: ${measure.name}`);
    await measure({ backend, portal, store, data, isSelected }, costs);
  }
  return costs;
}

async function main(): Promise<void> {
  const folder = env.BENCH_DATA_DIR
    ? fromUser(env.BENCH_DATA_DIR)
    : await mkdtemp(join(tmpdir(), 'agent-workloads-bench-'));
  const sets: Costs[] = [];
  try {
    for (const scale of SCALES)
      sets.push(await measureDataSet(scale, join(folder, String(scale))));
  } finally {
    if (!env.BENCH_DATA_DIR) await rm(folder, { recursive: true });
  }
  console.log(`\nSeed ${SEED}\n${formatReport(sets)}`);
  const failures = listFailures(sets);
  if (failures.length > 0) throw new Error(`\n${failures.join('\n')}`);
}

main().then(
  () => process.exit(),
  error => {
    console.error(error);
    process.exit(1);
  },
);
