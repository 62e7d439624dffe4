/** Measures a page of History with 10,000 and with 100,000 archived attempts, on PostgreSQL. */
import {
  agentWorkloadReadPermission,
  type WorkloadPage,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  AuthorizeResult,
  type PolicyDecision,
} from '@backstage/plugin-permission-common';
import type { Knex } from 'knex';
import {
  agentWorkloadConditions,
  aGate,
  aWorkload,
  createAgentWorkloadConditionalDecision,
  migrate,
} from './backend';
import { checkLimit } from './checkLimit';
import { startList } from './startList';
import { withDatabases } from './withDatabases';

const SIZES = [10_000, 100_000];
const [TEAMS, PIPELINES_PER_TEAM, PEOPLE_PER_TEAM] = [20, 3, 10];
/** Every tenth group of this many attempts is a batch. */
const BATCH_SIZE = 20;
const [WARM_UP, ROUNDS] = [5, 30];
const DAY_MS = 86_400_000;
const NOW = Date.parse('2026-11-23T12:00:00Z');
const MAX_TOTAL = 1_000;
/** What the page sends with every request. */
const PAGE = 'archived=true&groupBatches=true&withParameters=true&limit=25';

const toTimestamp = (time: number): string =>
  new Date(time).toISOString().replace(/\.\d+/, '');
const daysAgo = (days: number): string => toTimestamp(NOW - days * DAY_MS);
const pick = (count: number): number => Math.floor(Math.random() * count);

const VIEWS = [
  'sort=-began',
  'sort=began',
  'sort=-created',
  'sort=created',
  'sort=name',
  'sort=-owner',
  'sort=pipeline',
  'sort=state',
  'shown=Failed',
  'shown=Stopped',
  'owner=group:default/team-3',
  'namespace=team-3',
  'pipeline=pipeline-3-1',
  'startedByMe=true',
  'mine=true',
  `beganSince=${daysAgo(30)}`,
  `beganUntil=${daysAgo(300)}`,
  `finishedSince=${daysAgo(30)}`,
  `shown=Failed&finishedSince=${daysAgo(1)}`,
];
const LIMITED_VIEWS = ['sort=-began', 'sort=name', 'shown=Failed'];
const OWN_TEAMS = createAgentWorkloadConditionalDecision(
  agentWorkloadReadPermission,
  {
    anyOf: [
      agentWorkloadConditions.isOwner({
        owners: ['group:default/team-0', 'group:default/team-1'],
      }),
      agentWorkloadConditions.isRequester({ users: ['user:default/p-2-0'] }),
    ],
  },
);
const { spec } = aWorkload();
const gate = aGate();

/** The attempts cover a year, oldest first. A tenth have failed, and a tenth of those were stopped. */
function createRow(index: number, size: number): object {
  const group = Math.floor(index / BATCH_SIZE);
  const batch = group % 10 === 9 ? `batch-${group}` : undefined;
  const team = batch ? Math.floor(group / 10) % TEAMS : pick(TEAMS);
  const time = toTimestamp(NOW - 365 * DAY_MS * (1 - index / size));
  const uid = crypto.randomUUID();
  const luck = pick(100);
  const pipeline = `pipeline-${team}-${pick(PIPELINES_PER_TEAM)}`;
  const shared = {
    cluster: 'embedded',
    namespace: `team-${team}`,
    name: `${pipeline}-${uid.slice(0, 5)}`,
    owner: `group:default/team-${team}`,
    requester: `user:default/p-${team}-${pick(PEOPLE_PER_TEAM)}`,
    phase: luck < 10 ? 'Failed' : 'Completed',
    attempt: 1,
    ended: true,
    batch,
  };
  return {
    ...shared,
    pipeline,
    cluster_uid: 'cluster',
    workload_uid: uid,
    standing: luck === 0 ? 'Stopped' : null,
    newest: true,
    summed: true,
    search: '',
    search_pairs: '',
    readers: ` group:default/${team < 2 ? 'risk' : `reviewers-${team}`} `,
    private_kind: 'environment',
    created_at: time,
    finished_at: time,
    record: JSON.stringify({
      ...shared,
      clusterUid: 'cluster',
      workloadUid: uid,
      pipeline: { name: pipeline, kind: 'WorkflowTemplate' },
      createdAt: time,
      finishedAt: time,
      spec,
      status: { phase: shared.phase, gates: [gate] },
      nodes: [],
      artifacts: [],
    }),
  };
}

async function fill(db: Knex, size: number): Promise<void> {
  await migrate(db);
  for (let from = 0; from < size; from += 500)
    await db('attempts').insert(
      Array.from({ length: 500 }, (_, i) => createRow(from + i, size)),
    );
  // PostgreSQL would do this by itself within a minute.
  await db.raw('vacuum analyze');
}

async function readPage(url: string, query: string): Promise<WorkloadPage> {
  const sort = query.includes('sort=') ? '' : '&sort=-began';
  const response = await fetch(`${url}/workloads?${PAGE}${sort}&${query}`);
  if (!response.ok) throw new Error(`${query}: ${await response.text()}`);
  return response.json();
}

/** Prints the median time with each size, and returns their ratio. */
async function compare(
  urls: readonly string[],
  query: string,
): Promise<number> {
  const apis = urls.map(url => ({ url, times: new Array<number>() }));
  // Alternates between the sizes, so that a busy machine slows both.
  for (let round = -WARM_UP; round < ROUNDS; round++)
    for (const { url, times } of apis) {
      const start = performance.now();
      await readPage(url, query);
      if (round >= 0) times.push(performance.now() - start);
    }
  const [small = NaN, large = NaN] = apis.map(
    ({ times }) => times.sort((a, b) => a - b)[ROUNDS / 2],
  );
  const ratio = large / small;
  console.log(
    `  ${query}: p50 ${small.toFixed(1)} ms and ${large.toFixed(
      1,
    )} ms, ${ratio.toFixed(1)} ×`,
  );
  return ratio;
}

async function measure(
  databases: readonly Knex[],
  decision: PolicyDecision,
  views: readonly string[],
  administrators?: string[],
): Promise<void> {
  const apis = await Promise.all(
    databases.map(db => startList(0, decision, db, administrators)),
  );
  const urls = apis.map(({ url }) => url);
  try {
    const { items, total } = await readPage(
      urls.at(-1) ?? '',
      `maxTotal=${MAX_TOTAL}`,
    );
    if (items.length !== 25 || total !== MAX_TOTAL)
      throw new Error(`The page has ${items.length} of ${total} workloads`);
    // For comparison: the exact total has no limit.
    await compare(urls, 'sort=-began');
    for (const view of views)
      checkLimit(await compare(urls, `maxTotal=${MAX_TOTAL}&${view}`), 2, '×');
  } finally {
    await Promise.all(apis.map(({ stop }) => stop()));
  }
}

void withDatabases(SIZES.length, async databases => {
  for (const [index, db] of databases.entries())
    await fill(db, SIZES[index] ?? 0);
  console.log('all allowed');
  await measure(databases, { result: AuthorizeResult.ALLOW }, VIEWS);
  console.log('own teams and runs');
  await measure(databases, OWN_TEAMS, LIMITED_VIEWS);
  console.log('an approver of two teams, with the stock policy');
  await measure(
    databases,
    { result: AuthorizeResult.ALLOW },
    LIMITED_VIEWS,
    [],
  );
});
