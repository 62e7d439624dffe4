/** Measures the start of a portal: how long it works, and how often it asks its database, for workloads that did not change. */
import {
  aConnection,
  anEnvironment,
  aTemplate,
  aWorkflow,
  aWorkload,
  InMemoryClusterStore,
  openTestDatabase,
  serveTestBackend,
  systemClock,
} from './backend';
import { checkLimit } from './checkLimit';

const SIZES = [100, 10_000];
/** When the gates of `aWorkflow` open. */
const OPENED = Date.parse('2026-11-23T12:05:00Z');
const PERSON = 'user:default/grace';

type Backend = Awaited<ReturnType<typeof serveTestBackend>>;

async function rest({ controllers }: Backend): Promise<void> {
  for (let quiet = 0; quiet < 3; ) {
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
  await new Promise(resolve => setTimeout(resolve, 200 + count / 2));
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
    checkLimit(wall / 1000, 15, 's');
    checkLimit(writes, 0, 'writes');
    checkLimit(notifications, 0, 'notifications');
  }
}

void main();
