import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listSkippedRuns } from '../../core/api/inventory/listSkippedRuns';
import type { Workflow } from '../../core/domain/argo/types';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import { reconcile } from '../../core/reconciler/reconcile';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import { NotificationSender } from '../../core/wiring/NotificationSender';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { BatchReader } from '../batches';
import { JobCheck } from '../jobs/JobCheck';
import { NotificationStore } from '../notifications/NotificationStore';
import { notifyForWorkload } from '../notifications/notifyForWorkload';
import { RUN_LIMITS } from './limits';
import { RunRecorders } from './RunRecorders';

jest.setTimeout(60_000);

const MINUTE = 60_000;
const { signal } = new AbortController();
let api: Awaited<ReturnType<typeof startApi>>;
afterEach(() => api.stop());

async function get(path: string) {
  const { body } = await request(api.server)
    .get(`/api/agent-workloads${path}`)
    .set('Authorization', mockCredentials.user.header('user:default/ada'))
    .expect(200);
  return body;
}

const listShown = async (query: string): Promise<string[]> =>
  (await get(`/workloads?${query}`)).items.map(
    ({ objective }: { objective: string }) => objective,
  );

async function setUp(settings: Partial<Connection> = {}) {
  api = await startApi();
  const { store, services, clock } = api;
  const connection = aConnectedNamespace({ showAllRuns: true, ...settings });
  store.connections.set('demo', connection);
  const send = jest.fn();
  const notifier = {
    store,
    options: {
      ...services,
      notifications: new NotificationSender({ send }),
      log: new NotificationStore(services.db),
      batches: new BatchReader(services),
    },
    onSent() {},
  };
  const queue = new Set<string>();
  let recorder: RunRecorders | undefined;
  store.externalWorkflows.onChange(
    (workflow, isDeleted) => isDeleted || recorder?.onWorkflowChange(workflow),
  );
  store.workloads.onChange((workload, isDeleted) =>
    recorder?.onWorkloadChange(workload, isDeleted),
  );

  async function settle() {
    await recorder?.open();
    await recorder?.catchUp(['demo'], signal);
    await recorder?.sync();
    for (const name of [...queue, '']) {
      const result =
        name && (await recorder?.record({ namespace: 'demo', name }, signal));
      if (result && !result.mustWait) queue.delete(name);
      // As an open list does, before the record has a status.
      services.liveWorkloads.list.read(clock.now());
      for (const { metadata } of store.workloads.list()) {
        await reconcile(api.ports, metadata, signal);
        await notifyForWorkload(notifier, metadata, signal);
      }
    }
    await new JobCheck(notifier.options, store).run(signal);
  }
  return {
    settle,
    listTitles: () => send.mock.calls.map(([{ payload }]) => payload.title),
    listRecorded: () =>
      store.workloads.list().map(({ spec }) => spec.objective),
    listArchived: async () =>
      (await services.history.list({ limit: 100, sort: 'name' })).items.map(
        ({ spec }) => spec.objective,
      ),
    stop: () => (recorder = undefined),
    async start() {
      recorder = new RunRecorders(services, store, {
        limits: { ...RUN_LIMITS, imported: 2, records: 4, waiting: 3 },
        enqueue: ({ name }) => queue.add(name),
      });
      await settle();
    },
    /** Adds a run of a CronWorkflow. A minute passes before and after it. */
    async run(
      name: string,
      phase: 'Running' | 'Succeeded' | 'Failed' = 'Succeeded',
      cronWorkflow = 'backup',
      spec: object = {},
      status: object = {},
    ) {
      await clock.advance(MINUTE);
      const at = clock.now().toISOString().replace('.000', '');
      const labels = {
        'workflows.argoproj.io/cron-workflow': cronWorkflow,
        'backstage.io/kubernetes-id': 'shop',
      };
      store.put<Workflow>({
        apiVersion: 'argoproj.io/v1alpha1',
        kind: 'Workflow',
        metadata: {
          namespace: 'demo',
          name,
          uid: name,
          resourceVersion: '1',
          creationTimestamp: at,
          labels,
        },
        spec: {
          entrypoint: 'main',
          templates: [{ name: 'main', container: {} }],
          ...spec,
        },
        status: {
          phase,
          startedAt: at,
          ...(phase !== 'Running' && { finishedAt: at }),
          ...status,
        },
      });
      await clock.advance(MINUTE);
    },
  };
}

it('imports the newest finished runs silently, and leaves out the excluded ones', async () => {
  const { run, start, listTitles } = await setUp({ excludedRuns: ['ping-*'] });
  for (const name of ['a', 'b', 'c']) await run(name, 'Failed');
  await run('ping', 'Failed', 'ping-db');
  await run('d', 'Running');
  const before = api.store.externalWorkflows.list();
  await start();
  expect((await get('/workloads?sort=-created')).items).toMatchObject([
    { objective: 'd', phase: 'Running' },
    { objective: 'c', phase: 'Failed' },
    { objective: 'b', phase: 'Failed' },
  ]);
  expect(listTitles()).toEqual([]);
  expect(api.store.externalWorkflows.list()).toEqual(before);
});

it('counts runs without a gate in Insights, as the list of runs does', async () => {
  const { run, start, settle } = await setUp();
  await start();
  await run('good');
  await run('bad', 'Failed');
  await settle();
  expect((await get('/workloads')).counts.failures24h).toBe(1);
  expect((await get('/insights')).total).toMatchObject({ runs: 2, failed: 1 });
});

it('dates a run that was in progress by its start in Argo', async () => {
  const { run, start } = await setUp();
  const startedAt = '2026-11-23T09:00:00Z';
  await run('early', 'Running', '', {}, { startedAt });
  await start();
  expect((await get('/workloads')).items).toMatchObject([
    { beganAt: startedAt },
  ]);
});

it('catches up after a restart, and records no ended run twice', async () => {
  const { run, start, stop, settle, listRecorded, listArchived, listTitles } =
    await setUp();
  const { store, services, clock } = api;
  await start();
  await run('a');
  await settle();
  stop();
  await run('b', 'Failed');
  store.workloads
    .list()
    .forEach(({ metadata }) => store.remove('AgentWorkload', metadata));
  await start();
  expect(listRecorded()).toEqual(['b']);
  expect(listTitles()).toEqual(['Failing: backup in demo']);

  await clock.advance(20 * MINUTE);
  await settle();
  store.workloads
    .list()
    .forEach(({ metadata }) => store.remove('AgentWorkload', metadata));
  await services.history.pruneGateless(clock.now());
  await start();
  expect([listRecorded(), await listArchived()]).toEqual([[], []]);
});

it('moves the oldest ended records to the archive at the limit, and says when it skips runs', async () => {
  const { run, start, settle, listRecorded, listArchived } = await setUp();
  await start();
  await run('a', 'Running');
  for (const name of ['b', 'c', 'd', 'e']) {
    await run(name);
    await settle();
  }
  expect(listRecorded()).toEqual(['a', 'c', 'd', 'e']);
  const listSkips = async () => (await get('/clusters')).items[0].skippedRuns;
  expect(await listSkips()).toBeUndefined();

  for (const name of ['f', 'g', 'h', 'i']) await run(name);
  await settle();
  expect(await listArchived()).toEqual([...'abcdefgh']);
  expect(await listSkips()).toMatchObject([{ namespace: 'demo' }]);
  expect(JSON.stringify(await get('/setup'))).toContain('demo: Some runs');
  const nothing = {
    includes: () => false,
    isDenied: true,
    isUnconditional: false,
  };
  expect(await listSkippedRuns(api.services, api.store.name, nothing)).toEqual(
    [],
  );
  await api.clock.advance(25 * 60 * MINUTE);
  expect(await listSkips()).toBeUndefined();
});

it('keeps a failure in the cluster while newer runs succeed', async () => {
  const { run, start, settle, listRecorded } = await setUp();
  await start();
  for (const name of ['a', 'b', 'c', 'd', 'e']) {
    await run(name, name === 'a' ? 'Failed' : 'Succeeded');
    await settle();
  }
  expect(listRecorded()).toEqual(['a', 'c', 'd', 'e']);
});

it.each(['archived=false', 'archived=true'])(
  'says what started a run, and filters by that, with %s',
  async list => {
    const { run, start, settle } = await setUp();
    await start();
    await run('nightly');
    await run('report', 'Succeeded', 'report');
    await run('by-hand', 'Succeeded', '');
    const create = api.store.createWorkload.bind(api.store);
    // As if the catalog had found Ada by Argo's labels, which a CronWorkflow passes on to its runs.
    jest
      .spyOn(api.store, 'createWorkload')
      .mockImplementation(({ metadata, spec }, options) =>
        create(
          {
            metadata: {
              ...metadata,
              annotations: { [ANNOTATIONS.authors]: 'user:default/ada' },
            },
            spec,
          },
          options,
        ),
      );
    await settle();
    expect(
      (await get(`/workloads?${list}&cronWorkflow=backup`)).items,
    ).toMatchObject([
      { objective: 'nightly', external: { cronWorkflow: 'backup' } },
    ]);
    expect(await listShown(`${list}&startedByMe=true`)).toEqual(['by-hand']);
    expect(await listShown(`${list}&gateless=true`)).toHaveLength(3);
    expect(await listShown(`${list}&gateless=false`)).toEqual([]);
  },
);

it('tells the owner once that a job fails or has recovered, and at most once an hour', async () => {
  const { run, start, settle, listTitles } = await setUp();
  await start();
  for (const [name, phase] of [
    ['a', 'Succeeded'],
    ['b', 'Failed'],
    ['c', 'Failed'],
    ['d', 'Succeeded'],
  ] as const) {
    await run(name, phase);
    await settle();
  }
  await run('other', 'Failed', 'report');
  await settle();
  expect(listTitles()).toEqual([
    'Failing: backup in demo',
    'Failing: report in demo',
  ]);
  await api.clock.advance(60 * MINUTE);
  await settle();
  expect(listTitles().slice(2)).toEqual(['Recovered: backup in demo']);
});

it('shows the failure of a Workflow whose spec is malformed', async () => {
  const { run, start, settle } = await setUp({ excludedRuns: ['ping-*'] });
  await start();
  const specs = [
    { arguments: { parameters: { stack: 'network' } } },
    { templates: { main: {} } },
    { templates: [{ name: 'main', steps: [{ name: 'a', template: 'b' }] }] },
    { workflowTemplateRef: { name: 2024 } },
  ];
  for (const [index, spec] of specs.entries()) {
    await run(`typo-${index}`, 'Failed', '', spec);
    await run(`ping-${index}`, 'Failed', 'ping-db', spec);
    await settle();
  }
  expect(await listShown('shown=Failed&sort=name')).toEqual(
    specs.map((_, index) => `typo-${index}`),
  );
});

it('makes room without listing the records, also if the oldest ones have to stay', async () => {
  const { run, start, settle, listRecorded } = await setUp();
  const { store } = api;
  await start();
  for (const name of ['a', 'b', 'c', 'd']) {
    await run(name);
    await settle();
  }
  const annotations = {
    'kubectl.kubernetes.io/last-applied-configuration': '{}',
  };
  for (const kept of store.workloads.list().slice(0, 3))
    store.put({ ...kept, metadata: { ...kept.metadata, annotations } });
  const list = jest.spyOn(store.workloads, 'list');
  await run('e');
  await settle();
  await settle();
  expect(list).not.toHaveBeenCalledWith('demo');
  expect(listRecorded()).toEqual(['a', 'b', 'c', 'e']);
});

it('tells the owner of a failure that ended during a long outage', async () => {
  const { run, start, stop, listTitles } = await setUp();
  await start();
  stop();
  await run('weekly', 'Failed');
  await api.clock.advance(48 * 60 * MINUTE);
  await start();
  expect(listTitles()).toEqual(['Failing: backup in demo']);
});

it("counts a requester's success as a recovery, and leaves their failure to them", async () => {
  const { run, start, settle, listTitles } = await setUp();
  const { history } = api.services;
  const read = history.get.bind(history);
  jest.spyOn(history, 'get').mockImplementation(async key => {
    const record = await read(key);
    return record?.name.startsWith('launched')
      ? { ...record, requester: 'user:default/ada' }
      : record;
  });
  await start();
  await run('a', 'Failed');
  await settle();
  await api.clock.advance(60 * MINUTE);
  await run('launched-fix');
  await run('launched-report', 'Failed', 'report');
  await settle();
  expect(listTitles().filter(title => title.endsWith(' in demo'))).toEqual([
    'Failing: backup in demo',
    'Recovered: backup in demo',
  ]);
});

it('reports a failure although another run succeeded in the same second', async () => {
  const { run, start, settle, listTitles } = await setUp();
  await start();
  await run('a', 'Failed');
  const [failed] = api.store.externalWorkflows.list();
  api.store.put({
    ...failed,
    metadata: { ...failed?.metadata, name: 'b', uid: 'b' },
    status: { ...failed?.status, phase: 'Succeeded' },
  } as Workflow);
  await settle();
  expect(await listShown('shown=Completed')).toEqual(['b']);
  expect(listTitles()).toEqual(['Failing: backup in demo']);
});

it('leaves out a Workflow without a template by its own name', async () => {
  const { run, start, listRecorded } = await setUp({ excludedRuns: ['ci-*'] });
  await run('ci-4711', 'Failed', '');
  await run('ci-backup', 'Failed');
  await start();
  expect(listRecorded()).toEqual(['ci-backup']);
});

it("names the instance ID of an ended run's Workflow, or says that it was deleted", async () => {
  const { run, start } = await setUp();
  await run('a');
  await start();
  const [{ name }] = (await get('/workloads')).items;
  const getExternal = async () =>
    (await get(`/workloads/embedded/demo/${name}`)).external;
  const ref = { namespace: 'demo', name: 'a' };
  const external = { workflowName: 'a', cronWorkflow: 'backup' };
  const ended = (await api.store.readWorkflow(ref)) as Workflow;
  const labels = {
    ...ended.metadata.labels,
    'workflows.argoproj.io/controller-instanceid': 'batch',
  };
  api.store.put({ ...ended, metadata: { ...ended.metadata, labels } });
  expect(await getExternal()).toEqual({ ...external, instanceID: 'batch' });
  api.store.remove('Workflow', ref);
  expect(await getExternal()).toEqual({ ...external, workflowDeleted: true });
});

it('gives each CronWorkflow one row, although a frequent one exceeds the limit of records', async () => {
  const { run, start, settle } = await setUp();
  await start();
  for (const name of ['nightly', 'a', 'b', 'c', 'd', 'e']) {
    await run(
      name,
      name === 'e' ? 'Succeeded' : 'Failed',
      name === 'nightly' ? 'backup' : 'poll',
    );
    await settle();
  }
  const [c] = (await get('/workloads?cronWorkflow=poll&sort=created')).items;
  const failures = { failures: 2, failuresSince: c.createdAt };
  const nightly = { objective: 'nightly', cronRuns: { total: 1, failures: 1 } };
  const folded = '/workloads?groupCronWorkflows=true';
  for (const query of ['', '&kubernetesId=shop', '&sort=name'])
    expect(await get(folded + query)).toMatchObject({
      total: 4,
      items: [{ objective: 'e', cronRuns: { total: 3, ...failures } }, nightly],
    });
  // The archive's runs of the frequent one must not bury the other on a component's card either.
  const card = 'entityRef=component:default/shop&kubernetesId=shop&limit=2';
  expect(await get(`/workloads/by-entity?${card}`)).toMatchObject({
    items: [{ objective: 'e', cronRuns: { total: 3, ...failures } }, nightly],
    hasMore: false,
  });
  const failed = `${folded}&shown=Failed&limit=1`;
  const first = await get(failed);
  expect(first.items).toMatchObject([
    { objective: 'd', cronRuns: { total: 2, ...failures } },
  ]);
  const second = await get(`${failed}&cursor=${first.nextCursor}`);
  expect(second.items).toMatchObject([nightly]);
  expect(second.nextCursor).toBeUndefined();
  expect(await listShown('')).toEqual(['e', 'd', 'c', 'nightly']);
  expect(await listShown('groupCronWorkflows=true&archived=true')).toHaveLength(
    6,
  );
});

it('says that an older run is still active behind a newer success', async () => {
  const { run, start, settle } = await setUp();
  await start();
  for (const phase of ['Running', 'Succeeded'] as const) {
    await run(phase.toLowerCase(), phase);
    await settle();
  }
  expect((await get('/workloads?groupCronWorkflows=true')).items).toMatchObject(
    [{ state: 'Completed', cronRuns: { total: 2, active: 1 } }],
  );
});

it('records queued and paused runs, and names the holder only to those who may read it', async () => {
  const { run, start, settle } = await setUp();
  await start();
  const mutex = 'demo/Mutex/deploy';
  await run('holder', 'Running');
  await run(
    'queued',
    'Running',
    '',
    {},
    {
      phase: 'Pending',
      message: `Waiting for ${mutex} lock. Lock status: 0/1`,
      synchronization: {
        mutex: { waiting: [{ mutex, holder: 'demo/holder' }] },
      },
    },
  );
  await run('paused', 'Running', '', { suspend: true });
  await settle();
  const [holder, paused, queued] = (await get('/workloads?sort=name')).items;
  expect(paused).toMatchObject({ state: 'Running', wait: { state: 'Paused' } });
  expect(holder.wait).toBeUndefined();
  expect((await get('/workloads')).counts).toMatchObject({
    running: 1,
    paused: 1,
  });
  expect(await listShown('state=Running&wait=None')).toEqual(['holder']);
  expect(await listShown('wait=Paused')).toEqual(['paused']);
  const wait = { state: 'Queued', reason: 'Lock' };
  expect(queued.state).toBe('Running');
  expect(queued.wait).toEqual({
    ...wait,
    lock: 'deploy',
    holders: [{ namespace: 'demo', workflowName: 'holder', name: holder.name }],
  });

  const { callers } = api.services;
  const resolve = callers.resolve.bind(callers);
  const restricted = jest
    .spyOn(callers, 'resolve')
    .mockImplementation(async (...args) => {
      const caller = await resolve(...args);
      return Object.assign(caller, {
        readable: {
          ...caller.readable,
          includes: ({ name }: { name: string }) => name !== holder.name,
        },
        values: { includes: () => false, findRefusal: () => 'No' },
      });
    });
  const path = `/workloads/embedded/demo/${queued.name}`;
  expect((await get(path)).wait).toEqual({ ...wait, otherHolders: 1 });
  restricted.mockRestore();
});

it('has no event about the approval requirements of a run without a gate', async () => {
  const { start, run, settle } = await setUp({
    unknownRequester: 'twoApprovers',
  });
  await start();
  await run('a');
  await settle();
  const [workload] = api.store.workloads.list();
  expect(workload?.status?.conditions).toContainEqual(
    expect.objectContaining({ type: 'Accepted', reason: 'TermsTightened' }),
  );
  expect(api.store.events.map(({ reason }) => reason)).not.toContain(
    'TermsTightened',
  );
});
