/** Measures a restart: what waiting and finished workloads cost, and how long a vote waits behind them. */
import {
  aConnection,
  anEnvironment,
  aTemplate,
  aWorkflow,
  aWorkload,
  countCallsAtRestart,
  countReconcilesUntilResumed,
  createGateFixture,
  finishWorkloads,
  InMemoryClusterStore,
  openTestDatabase,
  RegoPolicyEvaluator,
  serveTestBackend,
  startBeforeLists,
  systemClock,
} from './backend';
import { checkLimit } from './checkLimit';

/** Lowers the larger sizes, for a quick run. */
const MAX_COUNT = Number(process.env.BENCH_START_COUNT || Infinity);
const capSizes = (...sizes: number[]) =>
  new Set(sizes.map(size => Math.min(size, MAX_COUNT)));
const SIZES = capSizes(100, 10_000);
const GATES = capSizes(400, 4_000);
/** The backend's timers make fewer in a second. */
const IDLE_QUERIES = 10;
const FINISHED = 40;
const DAY_MS = 24 * 3_600_000;
/** When the gates of `aWorkflow` open. */
const OPENED = Date.parse('2026-11-23T12:05:00Z');
const PERSON = 'user:default/grace';

type Backend = Awaited<ReturnType<typeof serveTestBackend>>;

async function rest({ controllers }: Backend): Promise<void> {
  for (let quiet = 0; quiet < 3;) {
    await new Promise(resolve => setTimeout(resolve, 20));
    quiet = controllers
      .health()
      .some(({ backlog, leading }) => backlog > 0 || !leading)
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
  const connection = aConnection(store);
  const db = openTestDatabase();
  const seen = { queries: 0, notifications: 0 };
  db.on('query', () => {
    seen.queries += 1;
  });
  const start = async () => {
    const backend = await serveTestBackend({
      clock,
      connection,
      db,
      settings: { defaultApprovers: [PERSON], unknownRequester: 'allow' },
      backstage: {
        notifications: {
          send: async () => {
            seen.notifications += 1;
          },
        },
      },
    });
    await backend.start();
    return backend;
  };
  store.put(aTemplate());
  store.put(anEnvironment());
  const first = await start();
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
  // The notifier has its own queue, and is done when it stops asking the database.
  for (let last = -Infinity; seen.queries - last > IDLE_QUERIES;) {
    last = seen.queries;
    await new Promise(resolve => setTimeout(resolve, 1000));
  }
  await first.stop();
  const waiting = store.workloads
    .list()
    .filter(({ status }) => status?.phase === 'Suspended').length;
  if (waiting !== count) throw new Error(`${waiting} workloads wait`);
  const told = seen.notifications;
  if (told < count) throw new Error(`${told} approvers were notified`);
  const writes = store.writes.length;
  seen.queries = 0;
  const before = process.cpuUsage();
  const time = performance.now();
  const second = await start();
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

async function reportCpuTime(): Promise<void> {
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
      )} × the small run; ${queries} queries, ${writes} writes, ${notifications} notifications`,
    );
    checkLimit(cpu / size / reference, 1.3, '× the small run');
    checkLimit(writes, 0, 'writes');
    checkLimit(notifications, 0, 'notifications');
  }
}

const listNames = (from: number, to: number): string[] =>
  Array.from({ length: to - from }, (_, index) => `run-${from + index}`);

/** Votes at the gates that a restart would reach last. */
async function reportVotes(policy: RegoPolicyEvaluator): Promise<void> {
  const fixture = createGateFixture(policy);
  let replica = await fixture.startReplica();
  const restart = async () => {
    await fixture.stopReplica(replica);
    replica = await startBeforeLists(fixture);
    await fixture.clock.advance(1000);
  };
  const approve = (name: string) => fixture.approve(replica, name);
  for (const size of GATES) {
    await fixture.openGates(
      listNames(fixture.store.workloads.list().length, size),
    );
    const [late, early] = [`run-${size - 1}`, `run-${size - 2}`];
    await restart();
    const after = await countReconcilesUntilResumed(fixture, late, () =>
      approve(late),
    );
    const backlog = replica.controllers.health()[0]?.backlog;
    await replica.controllers.stop();
    const before = await countReconcilesUntilResumed(
      fixture,
      early,
      async () => {
        await approve(early);
        await restart();
      },
    );
    console.log(
      `${size} gates: a vote takes effect after ${after} reconciles, with ${backlog} still queued; one from before the election after ${before}`,
    );
    checkLimit(Math.max(after, before), 20, 'reconciles');
  }
  await fixture.stop();
}

async function reportFinished(policy: RegoPolicyEvaluator): Promise<void> {
  const fixture = createGateFixture(policy);
  // The notifier checks whether it has announced a recent end.
  const countCalls = async (names: string[]) => {
    await finishWorkloads(fixture, names);
    const recent = await countCallsAtRestart(fixture);
    await fixture.clock.advance(DAY_MS);
    return { recent, older: await countCallsAtRestart(fixture) };
  };
  const few = await countCalls(['first']);
  const many = await countCalls(listNames(0, FINISHED));
  await fixture.stop();
  const each = (many.older - few.older) / FINISHED;
  const recent = (many.recent - few.older) / FINISHED;
  console.log(
    `${FINISHED} finished: ${each} reads for each a day after its end, ${recent.toFixed(
      1,
    )} a minute after it`,
  );
  checkLimit(each, 0, 'reads');
}

async function main(): Promise<void> {
  await reportCpuTime();
  const policy = new RegoPolicyEvaluator({ timeoutMs: 60_000 });
  await policy.compile();
  await reportVotes(policy);
  await reportFinished(policy);
  await policy.stop();
}

void main();
