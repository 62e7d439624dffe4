import {
  ANNOTATIONS,
  type AgentWorkloadSchedule,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeScheduleDigest } from '../../core/domain/workload/seals/schedule';
import { aSchedule, TEST_SEALER } from '../../testUtils';
import { JobCheck } from '../jobs/JobCheck';
import {
  RISK,
  START_RULE,
  startJob,
  stopBackends,
} from '../retry/__testUtils__/startJob';
import { checkSchedules } from '../setup/checkSchedules';
import { reconcileSchedule } from './reconcileSchedule';

jest.setTimeout(60_000);
afterEach(stopBackends);

const KEY = { namespace: 'demo', name: 'nightly' };
const PATH = '/schedules/embedded/demo/nightly';
const TIMING = { schedule: '0 13 * * *' };
const VALUES = { env: 'production' };
const RESEARCH = 'group:default/market-research';
const GRACE = 'user:default/grace';
const DAY_MS = 24 * 3_600_000;
const CONNECTION = {
  owner: RISK,
  approvalRules: [START_RULE],
  unknownRequester: 'twoApprovers' as const,
};

const aLaunch = (parameters: object = VALUES) => ({
  cluster: 'embedded',
  ...KEY,
  objective: 'Deploy',
  pipeline: { name: 'deploy' },
  parameters,
});

/** Grace and Linus are in risk, which owns the namespace and approves. Ada is an administrator. */
async function start() {
  const api = await startJob({
    connection: CONNECTION,
    config: { administrators: ['user:default/ada'] },
    spec: {
      arguments: {
        parameters: [
          { name: 'env', value: 'staging' },
          { name: 'version', value: '1' },
        ],
      },
    },
  });
  const { store, services, clock, call } = api;
  const stored = () => store.schedules.cache.get(KEY) as AgentWorkloadSchedule;
  const reconcile = () => reconcileSchedule({ ...services, store }, KEY);
  const patch = (by: string, change: object) =>
    call(
      'patch',
      PATH,
      { generation: stored().metadata.generation, timing: TIMING, ...change },
      by,
    );
  /** Returns the run of the next day's time, if there is one. */
  async function tick() {
    const before = new Set(store.workloads.list());
    await clock.advance(DAY_MS);
    await reconcile();
    const run = store.workloads.list().find(each => !before.has(each));
    return run && api.follow(run.metadata.name);
  }
  return {
    ...api,
    stored,
    reconcile,
    patch,
    tick,
    view: async () => (await call('get', PATH).expect(200)).body,
    create: (by = 'grace') =>
      call('post', '/schedules', { launch: aLaunch(), timing: TIMING }, by),
    save: (by: string, parameters?: object) =>
      patch(by, { launch: aLaunch(parameters) }).expect(200),
    async kubectl(spec: Partial<AgentWorkloadSchedule['spec']>) {
      store.schedules.put({ ...stored(), spec: { ...stored().spec, ...spec } });
      await reconcile();
    },
    async runNow(by: string) {
      await clock.advance(60_000);
      const { generation } = stored().metadata;
      const { body } = await call('post', `${PATH}/runs`, { generation }, by);
      return api.follow(body.name);
    },
    /** Without a seal, as from Git. */
    apply(annotations?: Record<string, string>) {
      const spec = {
        objective: 'Deploy',
        orchestration: {
          workflowTemplateRef: { name: 'deploy' },
          parameters: VALUES,
        },
      };
      const creationTimestamp = clock.now().toISOString();
      return store.schedules.put({
        ...aSchedule({ metadata: { annotations, creationTimestamp } }),
        spec: { ...TIMING, workloadTemplate: { spec } },
      });
    },
    async listTold() {
      api.notifications.send.mockClear();
      const check = new JobCheck(services, store);
      await check.run(AbortSignal.timeout(60_000));
      expect(api.notifications.send).not.toHaveBeenCalled();
      await clock.advance(60_000);
      await check.run(AbortSignal.timeout(60_000));
      return api.notifications.send.mock.calls.flatMap(
        ([{ recipients }]) => recipients.entityRef,
      );
    },
    failCatalog: () =>
      jest
        .spyOn(api.catalog, 'getEntitiesByRefs')
        .mockRejectedValue(new Error('down')),
  };
}

type Api = Awaited<ReturnType<typeof start>>;

describe('the authors of a schedule', () => {
  it.each<[string, (api: Api, timing: object) => Promise<unknown>]>([
    [
      'a colleague',
      (api, timing) =>
        api.patch('linus', { timing: { ...TIMING, ...timing } }).expect(200),
    ],
    ['kubectl', (api, timing) => api.kubectl(timing)],
  ])(
    'stay, with its requester, when %s suspends, resumes and moves it',
    async (_, change) => {
      const api = await start();
      await api.create().expect(201);
      for (const suspend of [true, true, false]) await change(api, { suspend });
      await change(api, { schedule: '0 14 * * *' });
      expect(await api.view()).toMatchObject({
        requester: GRACE,
        authors: [GRACE],
      });
      const run = await api.runNow('ada');
      expect(run.waiting()?.terms.requiredApprovals).toBe(1);
      expect(await run.decide('approve', 'grace')).toBe(403);
      expect(await run.decide('approve', 'linus')).toBe(201);
    },
  );

  it.each([
    ['nothing', [VALUES], 403],
    ['a default', [{ ...VALUES, version: '1' }], 403],
    ['a value', [{ ...VALUES, version: '2' }], 201],
    ['a value and back', [{ ...VALUES, version: '2' }, VALUES], 403],
  ])(
    'after a colleague has changed %s (%j), get %d for an approval',
    async (_, saves, status) => {
      const api = await start();
      await api.create().expect(201);
      for (const values of saves) await api.save('ada', values);
      const run = await api.tick();
      expect(run?.waiting()?.terms.requester).toBe('user:default/ada');
      expect(await run?.decide('approve', 'grace')).toBe(status);
    },
  );

  it("stay those of a run's later attempts, until a value changes", async () => {
    const api = await start();
    await api.create().expect(201);
    const run = await api.runNow('ada');
    for (const [changes, status] of [
      [undefined, 403],
      [{ parameters: { ...VALUES, version: '2' } }, 201],
    ] as const) {
      const { attempt } = run.status();
      await run.post('/stop', { attempt, strategy: 'Stop' }).expect(200);
      await run.settle();
      const { specDigest } = (await run.get()).body.controls;
      await run
        .post('/run-again', { attempt, specDigest, changes })
        .expect(200);
      await run.settle();
      await run.argo(() => {});
      expect(await run.decide('approve', 'grace')).toBe(status);
    }
  });

  it('are unknown for values from Git, also after Run now and a takeover', async () => {
    const api = await start();
    api.apply();
    const count = async () =>
      (await api.runNow('ada')).waiting()?.terms.requiredApprovals;
    expect(await count()).toBe(2);
    await api.save('ada');
    expect(await api.view()).toMatchObject({ hasUnknownAuthor: true });
    expect(await count()).toBe(2);
    await api.save('ada', { ...VALUES, version: '2' });
    expect(await count()).toBe(1);
    await api.save('ada');
    expect(await count()).toBe(2);
  });

  it('return when kubectl changes a value back, and somebody unknown joins them', async () => {
    const api = await start();
    await api.create().expect(201);
    const { workloadTemplate } = api.stored().spec;
    const { spec } = workloadTemplate;
    const orchestration = { ...spec.orchestration, parameters: {} };
    await api.kubectl({
      workloadTemplate: { spec: { ...spec, orchestration } },
    });
    await api.kubectl({ workloadTemplate });
    const run = await api.tick();
    expect(run?.waiting()?.terms.requiredApprovals).toBe(2);
    expect(await run?.decide('approve', 'grace')).toBe(403);
  });
});

describe('a schedule stops launching, and tells its owner,', () => {
  it('when its requester has left, until a launcher saves it', async () => {
    const api = await start();
    await api.create().expect(201);
    await api.removeUser('grace');
    expect(await api.tick()).toBeUndefined();
    expect((await api.view()).problem).toContain('The catalog has no such');
    expect(await api.listTold()).toEqual([RISK, 'user:default/linus']);
    await api.save('linus');
    const run = await api.tick();
    expect(await api.view()).toMatchObject({
      requester: 'user:default/linus',
      authors: [GRACE, 'user:default/linus'],
    });
    expect((await api.view()).problem).toBeUndefined();
    expect(run?.waiting()?.terms.requester).toBe('user:default/linus');
  });

  it('when its namespace has another owner', async () => {
    const api = await start();
    await api.create().expect(201);
    api.connect({ ...CONNECTION, owner: RESEARCH });
    expect(await api.tick()).toBeUndefined();
    expect((await api.view()).problem).toContain(`Only ${RESEARCH} can launch`);
    expect(await api.listTold()).toEqual([RESEARCH, 'user:default/ada']);
    await api.patch('linus', {}).expect(403);
  });

  it('and lets a launcher outside the team take it over, even if no time is due', async () => {
    const api = await start();
    const templates = [
      { name: 'deploy', parameters: ['*'], launchers: [RISK] },
    ];
    api.connect({ ...CONNECTION, owner: RESEARCH, templates });
    const timing = { ...TIMING, startingDeadlineSeconds: DAY_MS / 1000 };
    await api
      .call('post', '/schedules', { launch: aLaunch(), timing }, 'grace')
      .expect(201);
    await api.patch('linus', { timing }).expect(403);
    await api.removeUser('grace');
    await api.tick();
    await api.kubectl({ schedule: '0 0 1 1 *' });
    expect((await api.view()).problem).toContain(GRACE);
    await api.patch('linus', { timing: (await api.view()).timing }).expect(200);
    await api.reconcile();
    expect((await api.view()).problem).toBeUndefined();
  });

  it('but not because the catalog is down', async () => {
    const api = await start();
    await api.create().expect(201);
    api.failCatalog();
    await api.clock.advance(DAY_MS);
    await api.reconcile();
    expect(await api.listTold()).toEqual([]);
    expect((await api.view()).lastRun).toBeDefined();
  });

  it('and stays stopped while the catalog is down', async () => {
    const api = await start();
    await api.create().expect(201);
    await api.removeUser('grace');
    await api.tick();
    api.failCatalog();
    expect(await api.tick()).toBeUndefined();
    expect((await api.view()).problem).toContain('The catalog has no such');
  });
});

it("refuses to save a schedule for a user whom the catalog lacks, because it wouldn't launch", async () => {
  const api = await start();
  await api.removeUser('grace');
  const { body } = await api.create().expect(403);
  expect(body.error.message).toContain('would never launch');
});

describe('a schedule that 0.8.0 saved for somebody who is no launcher now', () => {
  async function startOld() {
    const api = await start();
    api.connect({ ...CONNECTION, owner: RESEARCH });
    const { metadata, spec } = api.apply();
    const record = { by: GRACE, at: metadata.creationTimestamp, generation: 1 };
    const { clusterUid } = api.store;
    const mac = TEST_SEALER.seal(
      'schedule-requester',
      { clusterUid, namespace: 'demo', workloadUid: metadata.uid },
      { ...record, name: 'nightly', spec: computeScheduleDigest(spec) },
    );
    api.apply({
      [ANNOTATIONS.requestedBy]: JSON.stringify({ ...record, mac }),
    });
    const listInSetup = async () =>
      (await checkSchedules(api.services, api.store)).map(({ what }) => what);
    return { ...api, listInSetup };
  }

  it('keeps launching, also after pauses, and is on Setup until it is saved', async () => {
    const api = await startOld();
    await api.kubectl({ suspend: true });
    await api.patch('ada', {}).expect(200);
    const run = await api.tick();
    expect(run?.waiting()?.terms).toMatchObject({
      requester: GRACE,
      requiredApprovals: 1,
    });
    expect(await api.listInSetup()).toEqual([
      `The schedule demo/nightly launches for ${GRACE}, who isn't a launcher`,
    ]);
    await api.save('ada');
    expect(await api.listInSetup()).toEqual([]);
    expect((await api.view()).authors).toEqual([GRACE, 'user:default/ada']);
  });

  it('stops when they leave', async () => {
    const api = await startOld();
    await api.removeUser('grace');
    expect(await api.tick()).toBeUndefined();
  });

  it("stops if the template's own launchers leave them out", async () => {
    const api = await startOld();
    const launchers = [RESEARCH];
    const templates = [{ name: 'deploy', parameters: ['*'], launchers }];
    api.connect({ ...CONNECTION, templates });
    expect(await api.tick()).toBeUndefined();
  });
});
