/** Compares a page of Jobs among 2,000 CronWorkflows with one among 20, on PostgreSQL. */
import { ARGO_API_VERSION } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Knex } from 'knex';
import {
  aConnectedNamespace,
  FakeClock,
  InMemoryClusterStore,
  migrate,
  serveTestBackend,
} from './backend';
import { checkLimit } from './checkLimit';
import { withDatabases } from './withDatabases';

const SIZES = [20, 2_000];
const JOBS_PER_TEAM = 10;
const FAILING_SHARE = 50;
const WARM_UP = 40;
const ROUNDS = 120;
/** How often an open page asks. */
const POLL_MS = 30_000;
const START = '2026-11-23T12:00:00Z';
const LAST_RUN = '2026-11-23T06:00:00Z';

async function startSchedules(count: number, db: Knex) {
  await migrate(db);
  const store = new InMemoryClusterStore();
  const clock = new FakeClock(START);
  const { url, stop, services } = await serveTestBackend({
    db,
    clock,
    connection: { store },
  });
  const toKey = (index: number) =>
    ({
      namespace: `team-${Math.floor(index / JOBS_PER_TEAM)}`,
      kind: 'CronWorkflow',
      name: `backup-${index}`,
    }) as const;
  const put = (index: number, lastScheduledTime: string) => {
    const { namespace, name } = toKey(index);
    store.cronWorkflows.receive(
      {
        apiVersion: ARGO_API_VERSION,
        kind: 'CronWorkflow',
        metadata: {
          namespace,
          name,
          uid: name,
          resourceVersion: lastScheduledTime,
          creationTimestamp: LAST_RUN,
        },
        spec: {
          schedules: [`${index % 60} ${index % 6} * * *`],
          timezone: 'Europe/Berlin',
          workflowSpec: {},
        },
        status: { lastScheduledTime },
      },
      false,
    );
  };
  for (let index = 0; index < count; index++) {
    const key = toKey(index);
    store.connections.set(
      key.namespace,
      aConnectedNamespace({ namespace: key.namespace, showAllRuns: true }),
    );
    put(index, LAST_RUN);
    const run = { startedAt: LAST_RUN, seconds: 1 };
    const failure = { outcome: 'failure', id: '1', at: LAST_RUN } as const;
    const success = { outcome: 'success', id: '2', at: START, ...run } as const;
    for (const end of index % FAILING_SHARE ? [failure, success] : [failure])
      await services.jobs.recordRunEnd(store.clusterUid, key, end, clock.now());
  }
  return {
    /** The milliseconds for the first page, one poll later, when one job has just started a run. */
    async measure(): Promise<number> {
      await clock.jump(POLL_MS);
      put(Math.floor(Math.random() * count), clock.now().toISOString());
      const start = performance.now();
      const page = await (await fetch(`${url}/jobs?limit=25`)).json();
      const ms = performance.now() - start;
      const failing = Math.ceil(count / FAILING_SHARE);
      if (page.total !== count || page.problemCount !== failing)
        throw new Error(
          `The page is wrong: ${JSON.stringify(page).slice(0, 300)}`,
        );
      return ms;
    },
    stop,
  };
}

async function main(databases: Knex[]): Promise<void> {
  const pages = await Promise.all(
    databases.map(async (db, at) => ({
      times: new Array<number>(),
      ...(await startSchedules(SIZES[at] ?? 0, db)),
    })),
  );
  // Alternates between the sizes, so that a busy machine slows both.
  for (let round = 0; round < WARM_UP + ROUNDS; round++)
    for (const { times, measure } of pages) times.push(await measure());
  await Promise.all(pages.map(({ stop }) => stop()));
  // Unlike the median, the mean includes work that only some requests do.
  const [few = NaN, many = NaN] = pages.map(
    ({ times }) => times.slice(WARM_UP).reduce((a, b) => a + b) / ROUNDS,
  );
  const ratio = many / few;
  console.log(
    `a page takes ${many.toFixed(1)} ms among ${SIZES[1]} CronWorkflows, ` +
      `${ratio.toFixed(1)} × the ${few.toFixed(1)} ms among ${SIZES[0]}`,
  );
  console.log(
    `the first one after a start takes ${pages[1]?.times[0]?.toFixed(0)} ms`,
  );
  checkLimit(ratio, 3, '×');
}

void withDatabases(SIZES.length, main);
