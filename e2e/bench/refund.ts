/**
 * Counts the SQL statements and Kubernetes calls of the refund example, from its launch to its end, with the backend and
 * the cluster of `npm start`. `BENCH_CHECKOUT` names an installed checkout to compare with.
 */
import { randomUUID } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { AgentWorkloadStatus } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { portsFrom } from '@agent-workloads/dev-cluster/src/config';
import { startDevCluster } from '@agent-workloads/dev-cluster/src/startDevCluster';
import type { ObjectStore } from '@agent-workloads/dev-cluster/src/store';
import { freeBase } from '@agent-workloads/dev-cluster/test/ports';
import { until } from '../cluster/tests/support/until';
import { Person, refOf } from '../Person';
import { checkLimit } from './checkLimit';
import { createExamples } from './createExamples';
import {
  startCountedBackend,
  type Calls,
  type CountedBackend,
} from './startCountedBackend';

const ROOT = join(__dirname, '../..');
const COUNT = Number(process.env.BENCH_COUNT || 12);
const WORKLOADS = { group: 'agent-workloads.io', plural: 'agentworkloads' };
const IDLE_MS = 30_000;
/** Events and notifications follow the status. */
const TAIL_MS = 3_000;
/** A person votes after the notification, not while it is being sent. */
const READING_MS = 500;
const STEP_TIMEOUT_MS = 120_000;

interface Costs {
  sql: number;
  kubernetes: number;
  futileWrites: number;
}

/** Follows the statuses in the cluster's store, because polling the backend would add to its calls. */
function followStatuses(store: ObjectStore) {
  const seen = { changes: 0, statuses: new Map<string, AgentWorkloadStatus>() };
  store.watch(WORKLOADS, ({ object: { metadata, status } }) => {
    if (!status || isDeepStrictEqual(status, seen.statuses.get(metadata.name)))
      return;
    seen.statuses.set(metadata.name, status);
    seen.changes += 1;
  });
  return seen;
}

async function countDuring(
  backend: CountedBackend,
  work: () => Promise<void>,
): Promise<Calls & { ms: number }> {
  await backend.takeCalls();
  const since = performance.now();
  await work();
  return { ...(await backend.takeCalls()), ms: performance.now() - since };
}

async function playRuns(
  store: ObjectStore,
  backend: CountedBackend,
): Promise<Costs> {
  const seen = followStatuses(store);
  const rita = await Person.signIn(backend.url, 'rita');
  const adam = await Person.signIn(backend.url, 'adam');
  const once = () => ({ idempotencyKey: randomUUID() });
  const play = async (name: string) => {
    const getStatus = () => seen.statuses.get(name);
    await rita.client.launch(
      {
        ...refOf(name),
        objective: 'Refund the open complaints of this week',
        owner: 'group:default/market-research',
        pipeline: { name: 'refunds' },
      },
      once(),
    );
    const { nodeId, evidenceDigest } = await until(
      `${name} has a verdict`,
      async () => getStatus()?.gates?.find(({ policy }) => policy),
      STEP_TIMEOUT_MS,
    );
    await sleep(READING_MS);
    const vote = {
      decision: 'approve' as const,
      evidenceDigest,
      selection: { answers: { voucher: false } },
    };
    await adam.client.decide(refOf(name), nodeId, vote, once());
    await until(
      `${name} has completed`,
      async () => getStatus()?.phase === 'Completed',
      STEP_TIMEOUT_MS,
    );
  };
  await until(
    'the catalog has the users and their groups',
    async () =>
      (await adam.ask('/catalog/entities/by-name/user/default/adam')).ok,
    STEP_TIMEOUT_MS,
  );
  await rita.untilPipeline('refunds');
  await play('warm-up');
  await sleep(TAIL_MS);
  seen.changes = 0;
  const busy = await countDuring(backend, async () => {
    // One at a time, because concurrent runs share reads, and a busy controller skips states.
    for (let index = 0; index < COUNT; index++) await play(`run-${index}`);
    await sleep(TAIL_MS);
  });
  const idle = await countDuring(backend, () => sleep(IDLE_MS));
  const countEach = (edge: keyof Calls) =>
    (busy[edge].length - (idle[edge].length * busy.ms) / idle.ms) / COUNT;
  const statusWrites = busy.kubernetes.filter(call =>
    /^PUT .*\/agentworkloads\/[^/]+\/status/.test(call),
  );
  if (statusWrites.length < seen.changes || countEach('sql') < 1)
    throw new Error("The benchmark doesn't see the backend's calls");
  return {
    sql: countEach('sql'),
    kubernetes: countEach('kubernetes'),
    futileWrites: (statusWrites.length - seen.changes) / COUNT,
  };
}

async function measure(title: string, checkout: string): Promise<Costs> {
  const dataDir = await mkdtemp(join(tmpdir(), 'agent-workloads-bench-'));
  const base =
    Number(process.env.AGENT_WORKLOADS_PORT_BASE) || (await freeBase());
  const cluster = await startDevCluster({
    dataDir,
    ports: portsFrom(base),
    services: ['postgres', 's3', 'model', 'shop'],
  });
  let backend: CountedBackend | undefined;
  try {
    await createExamples(cluster.store);
    backend = await startCountedBackend(checkout, cluster, { base, dataDir });
    const costs = await playRuns(cluster.store, backend);
    const [sql, kubernetes, futile] = Object.values(costs).map(value =>
      value.toFixed(1),
    );
    console.log(
      `${title}, for each run: ${sql} SQL statements, ${kubernetes} Kubernetes calls, ${futile} status writes that change nothing`,
    );
    return costs;
  } finally {
    await backend?.stop();
    await cluster.stop();
    await rm(dataDir, { recursive: true });
  }
}

async function main(): Promise<void> {
  const { BENCH_CHECKOUT, INIT_CWD = '.' } = process.env;
  if (BENCH_CHECKOUT)
    await measure('the other checkout', resolve(INIT_CWD, BENCH_CHECKOUT));
  const costs = await measure('this checkout', ROOT);
  checkLimit(costs.sql, 60, 'statements');
  checkLimit(costs.kubernetes, 34, 'calls');
  checkLimit(costs.futileWrites, 0, 'writes');
}

main().then(
  () => process.exit(),
  error => {
    console.error(error);
    process.exit(1);
  },
);
