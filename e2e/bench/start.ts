/** Measures the start of a portal: how long it works, and how often it asks its database, for workloads that did not change. */
import knex from 'knex';
import {
  anEnvironment,
  aTemplate,
  aWorkflow,
  aWorkload,
  createControllerManager,
  DatabaseHistory,
  InMemoryClusterStore,
  InMemoryGateEvaluationStore,
  KubeGateResolver,
  NotificationStore,
  Notifier,
  SETTINGS,
  SILENT_LOGGER,
  systemClock,
  TEST_SEALER,
} from './backend';

const SIZES = [100, 10_000];
/** When the gates of `aWorkflow` open. */
const OPENED = Date.parse('2026-11-23T12:05:00Z');
const PERSON = 'user:default/grace';

type Operator = ReturnType<typeof createControllerManager>;

async function rest(operator: Operator): Promise<void> {
  for (let quiet = 0; quiet < 3; ) {
    await new Promise(resolve => setTimeout(resolve, 20));
    quiet = operator.health().some(({ backlog }) => backlog > 0)
      ? 0
      : quiet + 1;
  }
}

async function measure(count: number) {
  const began = Date.now();
  const clock = {
    ...systemClock,
    now: () => new Date(OPENED + Date.now() - began),
  };
  const store = new InMemoryClusterStore({ now: clock.now });
  const db = knex({
    client: 'better-sqlite3',
    connection: ':memory:',
    useNullAsDefault: true,
  });
  const history = await DatabaseHistory.create({ getClient: async () => db });
  const seen = { queries: 0, notifications: 0 };
  db.on('query', () => {
    seen.queries += 1;
  });
  const options = {
    clock,
    logger: SILENT_LOGGER,
    history,
    sealer: TEST_SEALER,
    artifactTimeoutMs: 1000,
  };
  const start = () => {
    const operator = createControllerManager({
      ...options,
      clusters: [{ store, resolver: new KubeGateResolver(store) }],
      artifactStores: { forNamespace: () => undefined },
      gateEvaluations: new InMemoryGateEvaluationStore(),
      policy: {
        engine: 'none',
        evaluate: async () => ({ verdict: 'review', reasons: [] }),
      },
      settings: { ...SETTINGS, defaultApprovers: [PERSON] },
      concurrency: 4,
      policyTimeoutMs: 1000,
      identity: 'me',
      clusterControllers: [
        cluster =>
          new Notifier(cluster, {
            ...options,
            log: new NotificationStore(db),
            artifactStores: { forNamespace: () => undefined },
            members: {
              expandToUsers: async refs =>
                new Map(refs.map(ref => [ref, new Set([ref])])),
              loadDisplayNames: async () => user => user,
            },
            notifications: {
              send: async () => {
                seen.notifications += 1;
              },
            },
          }),
      ],
    });
    operator.start();
    return operator;
  };
  store.put(aTemplate());
  store.put(anEnvironment());
  const first = start();
  for (let i = 0; i < count; i++)
    store.put(
      aWorkload({
        metadata: { name: `run-${i}`, uid: `workload-${i}` },
      }),
    );
  await rest(first);
  for (const workflow of store.workflows.list()) {
    const { name, uid } = workflow.metadata;
    const text = JSON.stringify(aWorkflow('waiting').status)
      .replaceAll('competitors-1', name)
      .replaceAll('workflow-uid-1', uid);
    store.put({ ...workflow, status: JSON.parse(text) });
  }
  await rest(first);
  await new Promise(resolve => setTimeout(resolve, 200 + count / 2));
  await first.stop();
  const waiting = store.workloads
    .list()
    .filter(({ status }) => status?.phase === 'Suspended').length;
  if (waiting !== count) throw new Error(`${waiting} workloads wait`);
  const told = seen.notifications;
  const writes = store.writes.length;
  seen.queries = 0;
  const before = process.cpuUsage();
  const time = performance.now();
  const second = start();
  await rest(second);
  const wall = performance.now() - time;
  await new Promise(resolve => setTimeout(resolve, 500 + count / 4));
  const { user, system } = process.cpuUsage(before);
  await second.stop();
  await db.destroy();
  return {
    wall,
    cpu: (user + system) / 1000,
    queries: seen.queries,
    writes: store.writes.length - writes,
    notifications: seen.notifications - told,
  };
}

async function main() {
  let reference: number | undefined;
  for (const size of SIZES) {
    const { wall, cpu, queries, writes, notifications } = await measure(size);
    reference ??= cpu / size;
    console.log(
      `${size} waiting: at rest after ${(wall / 1000).toFixed(
        1,
      )} s, processor ${(cpu / size).toFixed(2)} ms for each, ${(
        cpu /
        size /
        reference
      ).toFixed(
        1,
      )} × the short list; ${queries} queries, ${writes} writes, ${notifications} notifications`,
    );
  }
}

void main();
