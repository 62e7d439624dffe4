import { ForwardedError } from '@backstage/errors';
import type { Workflow } from '../../core/domain/argo/types';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import { toKubeTimestamp } from '../../core/domain/time';
import { FakeClock, InMemoryClusterStore } from '../../testUtils';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { createTestBackend } from '../../testUtils/createTestBackend';
import { openTestDatabase } from '../../testUtils/openTestDatabase';
import { until } from '../../testUtils/until';
import { aCronWorkflow } from '../jobs/__testUtils__/aCronWorkflow';
import { RUN_LIMITS } from './limits';

jest.setTimeout(60_000);

const MINUTE = 60_000;
const PATTERN = aConnectedNamespace({ namespace: 'jobs-*', showAllRuns: true });
let backend: ReturnType<typeof createTestBackend>;
afterEach(async () => {
  await backend.stop();
  jest.restoreAllMocks();
});

const hasSucceeded = async (db: ReturnType<typeof openTestDatabase>) =>
  (await db('jobs').where('results', 'like', '%succeededAt%')).length === 1;

/** Starts a leader with all its controllers. */
async function setUp() {
  const clock = new FakeClock();
  const db = openTestDatabase();
  const store = new InMemoryClusterStore({ now: () => clock.now() });
  store.patterns.push({
    ...PATTERN,
    label: { key: 'connected' },
    excludedNamespaces: [],
  });
  const send = jest.fn();
  const start = () => {
    const backstage = { notifications: { send } };
    backend = createTestBackend({
      clock,
      db,
      connection: { store },
      backstage,
    });
    backend.controllers.start();
  };
  const waitFor = (holds: () => boolean | Promise<boolean>) =>
    until(() => clock.advance(200).then(holds));
  const listRecorded = (namespace?: string) =>
    store.workloads
      .list(namespace)
      .filter(({ status }) => status?.finishedAt)
      .map(({ spec }) => spec.objective);
  const listSent = () =>
    send.mock.calls.map(
      ([{ recipients, payload }]) =>
        `${recipients.entityRef}: ${payload.title}`,
    );
  start();
  await waitFor(() => backend.controllers.health()[0]?.leading === true);
  return {
    clock,
    db,
    store,
    waitFor,
    listRecorded,
    listSent,
    async restart() {
      await backend.controllers.stop();
      start();
      await waitFor(() => backend.controllers.health()[0]?.leading === true);
    },
    async connect(namespaces: string[], changes: Partial<Connection> = {}) {
      for (const namespace of namespaces)
        store.connect({ ...PATTERN, pattern: 'jobs-*', namespace, ...changes });
      await waitFor(
        async () =>
          (await db('run_watermarks').whereIn('namespace', namespaces))
            .length === namespaces.length,
      );
    },
    /** Adds a run that has just ended, or some minutes ago. */
    async run(
      namespace: string,
      name: string,
      phase = 'Succeeded',
      minutesAgo = 0,
    ) {
      if (!minutesAgo) await clock.advance(2_000);
      const at = new Date(clock.now().getTime() - minutesAgo * MINUTE)
        .toISOString()
        .replace(/\.\d+/, '');
      store.put({
        apiVersion: 'argoproj.io/v1alpha1',
        kind: 'Workflow',
        metadata: {
          namespace,
          name,
          uid: `${namespace}-${name}`,
          resourceVersion: '1',
          creationTimestamp: at,
          labels: { 'workflows.argoproj.io/cron-workflow': 'backup' },
        },
        spec: {
          entrypoint: 'main',
          templates: [{ name: 'main', container: {} }],
        },
        status: { phase, startedAt: at, finishedAt: at },
      } as Workflow);
    },
  };
}

it('imports ten runs of a namespace that connects later, and reports a new failure while that is stuck', async () => {
  const { store, run, connect, waitFor, listRecorded, listSent } =
    await setUp();
  for (let age = 12; age > 0; age--)
    await run('jobs-a', `old-${age}`, 'Failed', age);
  const create = store.createWorkload.bind(store);
  jest
    .spyOn(store, 'createWorkload')
    .mockImplementation(async (workload, options) => {
      if (workload.spec.objective !== 'new')
        await until(() => listSent().length > 0);
      return create(workload, options);
    });
  await connect(['jobs-a']);
  await run('jobs-a', 'new', 'Failed');
  await waitFor(() => listRecorded().includes('old-1'));
  expect(listRecorded()).toEqual([
    'new',
    ...[10, 9, 8, 7, 6, 5, 4, 3, 2, 1].map(age => `old-${age}`),
  ]);
  expect(listSent()).toEqual([
    'group:default/platform: Failing: backup in jobs-a',
  ]);
});

it('shares its statements among the namespaces, and their list after a relist of the watch', async () => {
  const { clock, db, store, connect, run, waitFor, listRecorded } =
    await setUp();
  const list = jest.spyOn(store, 'listFinishedWorkflows');
  await connect(Array.from({ length: 30 }, (_, index) => `jobs-${index}`));
  await waitFor(() => list.mock.calls.length > 0);
  const statements: string[] = [];
  db.on(
    'query',
    ({ sql }) => sql.includes('run_watermarks') && statements.push(sql),
  );
  const release = store.externalWorkflows.hold();
  await run('jobs-7', 'missed');
  const missed = await store.readWorkflow({
    namespace: 'jobs-7',
    name: 'missed',
  });
  list.mockImplementation(async function* listMissed() {
    yield missed ? [missed] : [];
  });
  jest.spyOn(store, 'countExternalLists').mockReturnValue(2);
  await clock.advance(30_000);
  await waitFor(() => listRecorded().length > 0);
  release();
  expect(list.mock.calls.map(([namespace]) => namespace)).toEqual([
    undefined,
    undefined,
  ]);
  expect(statements).toHaveLength(2);
});

it('makes room in the namespace that has the most records', async () => {
  jest.replaceProperty(RUN_LIMITS, 'recordsOfPatterns', 3);
  const { connect, run, waitFor, listRecorded } = await setUp();
  await connect(['jobs-a', 'jobs-b', 'jobs-c']);
  for (const name of ['a1', 'b1', 'b2', 'c1']) {
    await run(`jobs-${name[0]}`, name);
    await waitFor(() => listRecorded().includes(name));
  }
  await waitFor(() => !listRecorded().includes('b1'));
  expect(listRecorded()).toEqual(['a1', 'b2', 'c1']);
});

it('pauses a namespace after a 403, leaves it alone without its RoleBinding, and catches up when it has one', async () => {
  const { clock, store, connect, run, waitFor, listRecorded } = await setUp();
  await connect(['jobs-a', 'jobs-b']);
  let refused = 0;
  const create = store.createWorkload.bind(store);
  const spy = jest
    .spyOn(store, 'createWorkload')
    .mockImplementation(async (workload, options) => {
      if (workload.metadata.namespace !== 'jobs-a')
        return create(workload, options);
      refused += 1;
      throw new ForwardedError('Forbidden', new Error('403'));
    });
  for (const name of ['a1', 'a2', 'a3', 'b1'])
    await run(`jobs-${name[0]}`, name);
  await waitFor(() => listRecorded().includes('b1'));
  expect(refused).toBeLessThan(8);

  store.workloads.unlisted.set('jobs-a', 'no RoleBinding');
  store.namespaceChanged('jobs-a');
  spy.mockClear();
  await clock.advance(20 * MINUTE);
  expect(spy).not.toHaveBeenCalled();

  spy.mockRestore();
  store.workloads.unlisted.clear();
  store.namespaceChanged('jobs-a');
  await waitFor(() => listRecorded('jobs-a').length === 3);
});

it('keeps records and news while a namespace is disconnected, also across a restart', async () => {
  const {
    clock,
    db,
    store,
    connect,
    run,
    restart,
    waitFor,
    listRecorded,
    listSent,
  } = await setUp();
  await connect(['jobs-a']);
  await run('jobs-a', 'failed', 'Failed');
  await waitFor(() => listSent().length === 1);
  await run('jobs-a', 'fixed');
  await waitFor(() => hasSucceeded(db));

  store.disconnect('jobs-a');
  store.writes.length = 0;
  await clock.jump(25 * 60 * MINUTE);
  await restart();
  await run('jobs-a', 'meanwhile');
  await clock.advance(2 * MINUTE);
  expect([store.writes, listSent().length]).toEqual([[], 1]);

  await connect(['jobs-a']);
  await waitFor(
    () => listRecorded().includes('meanwhile') && listSent().length === 2,
  );
  expect(listSent()[1]).toContain('Recovered: backup in jobs-a');
});

it.each([
  ['a new owner', { owner: 'group:default/data' }, 'group:default/data'],
  [
    'the owner of a new namespace with the same name',
    { namespaceUid: 'new' },
    'group:default/platform',
  ],
])(
  'tells %s that a job fails, and not of an earlier recovery',
  async (_, changes, owner) => {
    const { clock, db, store, connect, run, waitFor, listSent } = await setUp();
    const putCron = ({ namespaceUid: uid = 'old' }: Partial<Connection>) => {
      const cron = aCronWorkflow({ name: 'backup', namespace: 'jobs-a' });
      const creationTimestamp = toKubeTimestamp(clock.now());
      store.cronWorkflows.receive(
        {
          ...cron,
          metadata: {
            ...cron.metadata,
            uid,
            ...(uid === 'new' && { creationTimestamp }),
          },
        },
        false,
      );
    };
    await connect(['jobs-a'], { namespaceUid: 'old' });
    putCron({});
    await run('jobs-a', 'first', 'Failed');
    await waitFor(() => listSent().length === 1);
    await run('jobs-a', 'fixed');
    await waitFor(() => hasSucceeded(db));
    await connect(['jobs-a'], { namespaceUid: 'old', ...changes });
    putCron(changes);
    await run('jobs-a', 'second', 'Failed');
    await waitFor(() => listSent().length === 2);
    await clock.jump(60 * MINUTE);
    await clock.advance(2 * MINUTE);
    expect(listSent().slice(1)).toEqual([
      `${owner}: Failing: backup in jobs-a`,
    ]);
    expect(store.workloads.list().map(({ spec }) => spec.owner)).toEqual([
      PATTERN.owner,
      PATTERN.owner,
      owner,
    ]);
  },
);

it('opens a gate when its namespace gets its RoleBinding', async () => {
  const { clock, store, connect, waitFor } = await setUp();
  await connect(['jobs-b']);
  store.workloads.unlisted.set('jobs-a', 'no RoleBinding');
  store.connect({
    ...PATTERN,
    pattern: 'jobs-*',
    namespace: 'jobs-a',
    showAllRuns: false,
  });
  const startedAt = clock.now().toISOString();
  const node = {
    id: 'deploy',
    name: 'deploy',
    type: 'Suspend',
    templateName: 'main',
    phase: 'Running',
    startedAt,
  };
  store.put({
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Workflow',
    metadata: {
      namespace: 'jobs-a',
      name: 'deploy',
      uid: 'deploy',
      resourceVersion: '1',
      creationTimestamp: startedAt,
    },
    spec: { entrypoint: 'main', templates: [{ name: 'main', suspend: {} }] },
    status: {
      phase: 'Running',
      startedAt,
      nodes: { deploy: { ...node, displayName: 'deploy' } },
    },
  } as Workflow);
  await clock.advance(MINUTE);
  expect(store.workloads.list()).toEqual([]);

  store.workloads.unlisted.clear();
  store.namespaceChanged('jobs-a');
  await waitFor(() => store.workloads.list()[0]?.status?.phase === 'Suspended');
});
