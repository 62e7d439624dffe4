/** Measures `GET /insights` with 1,000 and with 100,000 archived attempts, on PostgreSQL and SQLite. */
import {
  agentWorkloadReadPermission,
  type Insights,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import knex, { type Knex } from 'knex';
import {
  agentWorkloadConditions,
  aGate,
  aWorkload,
  createAgentWorkloadConditionalDecision,
  InsightStore,
  migrate,
  SILENT_LOGGER,
} from './backend';
import { checkLimit } from './checkLimit';
import { startList } from './startList';
import { withDatabases } from './withDatabases';

const SIZES = [1_000, 100_000];
const SPREADS = { year: 365, week: 7 };
const [TEAMS, PIPELINES_PER_TEAM, PEOPLE_PER_TEAM] = [20, 3, 10];
const [WARM_UP, ROUNDS] = [20, 60];
const DAY_MS = 86_400_000;
const TODAY = Date.parse('2026-11-23T00:00:00Z');
const DECISIONS = {
  'all allowed': { result: AuthorizeResult.ALLOW } as const,
  'own teams and runs': createAgentWorkloadConditionalDecision(
    agentWorkloadReadPermission,
    {
      anyOf: [
        agentWorkloadConditions.isOwner({
          owners: ['group:default/team-0', 'group:default/team-1'],
        }),
        agentWorkloadConditions.isRequester({ users: ['user:default/p-2-0'] }),
      ],
    },
  ),
};
const { spec } = aWorkload();
const gate = aGate();
const pick = (count: number) => Math.floor(Math.random() * count);

/** An attempt with one gate, which people decided after 1 second to 11 hours. */
function createAttempt(index: number, days: number) {
  const team = pick(TEAMS);
  const time = TODAY - pick(days) * DAY_MS;
  const createdAt = new Date(time).toISOString();
  const at = new Date(time + 1000 * 40_000 ** Math.random()).toISOString();
  const resolution = { state: 'Approved', by: ['user:default/grace'], at };
  const scope = {
    cluster: 'embedded',
    namespace: `team-${team}`,
    pipeline: `pipeline-${pick(PIPELINES_PER_TEAM)}`,
    owner: `group:default/team-${team}`,
    requester: `user:default/p-${team}-${pick(PEOPLE_PER_TEAM)}`,
  };
  const name = `run-${index}`;
  const record = JSON.stringify({
    ...scope,
    name,
    workloadUid: name,
    attempt: 1,
    createdAt,
    spec,
    workflow: { name, uid: name },
    status: { gates: [{ ...gate, openedAt: createdAt, resolution }] },
  });
  return {
    usage: { ...scope, day: createdAt.slice(0, 10) },
    row: {
      ...scope,
      name,
      record,
      search: '',
      created_at: createdAt,
      cluster_uid: 'cluster',
      workload_uid: name,
      attempt: 1,
      phase: 'Completed',
      ended: true,
      newest: true,
    },
  };
}

/** Fills the archive and the usage, and has the backend add up the archive as after an upgrade. */
async function fill(db: Knex, size: number, days: number) {
  await migrate(db);
  const attempts = Array.from({ length: size }, (_, i) =>
    createAttempt(i, days),
  );
  await db.batchInsert(
    'attempts',
    attempts.map(({ row }) => row),
    200,
  );
  const usage = new Map(
    attempts.map(({ usage: key }) => [JSON.stringify(key), key]),
  );
  const amounts = {
    calls: 1,
    input_tokens: 1,
    output_tokens: 1,
    cost_usd: 0.1,
    lower_bounds: 0,
  };
  await db.batchInsert(
    'usage_days',
    [...usage.values()].map(key => ({ ...key, ...amounts })),
    200,
  );
  await db.raw('analyze');
  const store = new InsightStore(db, 'UTC', SILENT_LOGGER);
  const start = performance.now();
  while (await store.update());
  const seconds = (performance.now() - start) / 1000;
  console.log(`  added up ${size} attempts in ${seconds.toFixed(0)} s`);
  // PostgreSQL would do this by itself within a minute.
  if (db.client.dialect === 'postgresql') await db.raw('vacuum analyze');
  const weekStart = new Date(TODAY - 6 * DAY_MS).toISOString();
  return attempts.filter(({ row }) => row.created_at >= weekStart).length;
}

async function compare(databases: readonly Knex[], days: number) {
  const runs: number[] = [];
  for (const [index, db] of databases.entries())
    runs.push(await fill(db, SIZES[index] ?? 0, days));
  for (const [name, decision] of Object.entries(DECISIONS)) {
    const apis = await Promise.all(
      databases.map(async db => ({
        ...(await startList(0, decision, db)),
        times: new Array<number>(),
      })),
    );
    // Alternates between the sizes, so that a busy machine slows both.
    for (let round = -WARM_UP; round < ROUNDS; round++)
      for (const [index, { url, times }] of apis.entries()) {
        const start = performance.now();
        const { total }: Insights = await (
          await fetch(`${url}/insights`)
        ).json();
        if (round >= 0) times.push(performance.now() - start);
        if (name === 'all allowed' && total.runs !== runs[index])
          throw new Error(`Expected ${runs[index]} runs, not ${total.runs}`);
      }
    await Promise.all(apis.map(({ stop }) => stop()));
    const [small = NaN, large = NaN] = apis.map(
      ({ times }) => times.sort((a, b) => a - b)[ROUNDS / 2],
    );
    console.log(
      `  ${name}: p50 ${small.toFixed(1)} ms and ${large.toFixed(1)} ms, ${(
        large / small
      ).toFixed(1)} ×`,
    );
    checkLimit(large / small, 3, '×');
  }
}

async function withSqlite(
  count: number,
  work: (databases: Knex[]) => Promise<void>,
): Promise<void> {
  const databases = Array.from({ length: count }, () =>
    knex({
      client: 'better-sqlite3',
      connection: { filename: ':memory:' },
      useNullAsDefault: true,
    }),
  );
  await work(databases).finally(() =>
    Promise.all(databases.map(db => db.destroy())),
  );
}

async function main() {
  const engines = { PostgreSQL: withDatabases, SQLite: withSqlite };
  for (const [name, withEmpty] of Object.entries(engines))
    for (const [spread, days] of Object.entries(SPREADS)) {
      console.log(`${name}, attempts spread over a ${spread}`);
      await withEmpty(SIZES.length, databases => compare(databases, days));
    }
}

void main();
