/** Counts the database pages that an entity's card reads, after one and after 30 days of a minutely job, on PostgreSQL. */
import type { EntityWorkloads } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import type { Knex } from 'knex';
import { aWorkload, migrate } from './backend';
import { checkLimit } from './checkLimit';
import { startList } from './startList';
import { withDatabases } from './withDatabases';

const DAYS = [1, 30];
const TEAMS = 200;
/** The other teams' jobs run this often. */
const RUNS_PER_DAY = 6;
const MINUTES_PER_DAY = 1_440;
const NOW = Date.parse('2026-11-23T12:00:00Z');
const { spec } = aWorkload();

/** Team 0 has the minutely job. */
const CARDS = [
  { what: "the job's component", ref: 'component:default/app-0', runs: 5 },
  { what: "the job's team", ref: 'group:default/team-0', runs: 5 },
  { what: "another team's component", ref: 'component:default/app-7', runs: 5 },
  { what: 'another team', ref: 'group:default/team-7', runs: 5 },
  { what: 'a component without runs', ref: 'component:default/new', runs: 0 },
  { what: 'a user without runs', ref: 'user:default/new', runs: 0 },
];

interface Statement {
  sql: string;
  bindings: Knex.RawBinding[];
}

function createRow(team: number, minutesAgo: number): object {
  const time = new Date(NOW - minutesAgo * 60_000).toISOString();
  const uid = crypto.randomUUID();
  const shared = {
    cluster: 'embedded',
    namespace: `team-${team}`,
    name: `job-${minutesAgo}`,
    owner: `group:default/team-${team}`,
    phase: 'Completed',
    attempt: 1,
    ended: true,
  };
  return {
    ...shared,
    pipeline: 'job',
    cluster_uid: 'cluster',
    workload_uid: uid,
    kubernetes_id: `app-${team}`,
    newest: true,
    summed: true,
    search: '',
    created_at: time,
    finished_at: time,
    record: JSON.stringify({
      ...shared,
      clusterUid: 'cluster',
      workloadUid: uid,
      pipeline: { name: 'job', kind: 'WorkflowTemplate' },
      createdAt: time,
      finishedAt: time,
      spec,
      status: { phase: shared.phase, gates: [] },
      nodes: [],
      artifacts: [],
    }),
  };
}

async function fill(db: Knex, days: number): Promise<void> {
  await migrate(db);
  const period = MINUTES_PER_DAY / RUNS_PER_DAY;
  for (let day = days - 1; day >= 0; day--) {
    const rows = [];
    for (let minute = MINUTES_PER_DAY; minute > 0; minute--) {
      const minutesAgo = day * MINUTES_PER_DAY + minute;
      const other = minute % period;
      rows.push(createRow(0, minutesAgo));
      if (other > 0 && other < TEAMS) rows.push(createRow(other, minutesAgo));
    }
    await db.batchInsert('attempts', rows, 500);
  }
  // PostgreSQL would do this by itself within a minute.
  await db.raw('vacuum analyze');
}

/** Repeats the statements of `request` with EXPLAIN, and adds up their buffers. */
async function countPages(
  db: Knex,
  request: () => Promise<unknown>,
): Promise<number> {
  const statements: Statement[] = [];
  const record = (statement: Statement) => statements.push(statement);
  db.on('query', record);
  await request();
  db.removeListener('query', record);
  let pages = 0;
  for (const { sql, bindings } of statements) {
    const { rows } = await db.raw(
      `explain (analyze, buffers, format json) ${sql.replace(/\$\d+/g, '?')}`,
      bindings,
    );
    const { Plan: plan } = rows[0]['QUERY PLAN'][0];
    pages += plan['Shared Hit Blocks'] + plan['Shared Read Blocks'];
  }
  return pages;
}

async function load<T>(url: string): Promise<T> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url}: ${await response.text()}`);
  return response.json();
}

async function measure(db: Knex, days: number) {
  await fill(db, days);
  const { url, stop } = await startList(
    0,
    { result: AuthorizeResult.ALLOW },
    db,
  );
  const counts = [];
  try {
    for (const { ref, runs } of CARDS) {
      const name = ref.split('/')[1];
      const label = ref.startsWith('component:')
        ? [`kubernetesId=${name}`]
        : [];
      const card = await countPages(db, async () => {
        const query = [`entityRef=${ref}`, ...label].join('&');
        const { items } = await load<EntityWorkloads>(
          `${url}/workloads/by-entity?${query}`,
        );
        if (items.length !== runs)
          throw new Error(`${ref} has ${items.length} runs`);
      });
      const lists = await countPages(db, async () => {
        for (const filter of [`owner=${ref}`, ...label])
          await load(
            `${url}/workloads?archived=true&sort=-began&limit=5&${filter}`,
          );
      });
      counts.push({ card, lists });
    }
  } finally {
    await stop();
  }
  return counts;
}

void withDatabases(DAYS.length, async databases => {
  const results = [];
  for (const [index, db] of databases.entries())
    results.push(await measure(db, DAYS[index] ?? 0));
  const [day = [], month = []] = results;
  for (const [index, { what }] of CARDS.entries()) {
    const ratio = Number(month[index]?.card) / Number(day[index]?.card);
    console.log(
      `${what}: ${day[index]?.card} and ${
        month[index]?.card
      } pages, ${ratio.toFixed(1)} ×; with GET /workloads ${
        day[index]?.lists
      } and ${month[index]?.lists}`,
    );
    checkLimit(ratio, 2, '×');
  }
});
