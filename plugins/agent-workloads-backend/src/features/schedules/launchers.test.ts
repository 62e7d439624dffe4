import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import type { TemplateEntry } from '../../core/domain/pipeline/connected/listedTemplates';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import { aSchedule, aTemplate, requesterOf } from '../../testUtils';
import {
  aConnectedNamespace,
  READ_ONLY,
} from '../../testUtils/aConnectedNamespace';
import { JobCheck } from '../jobs/JobCheck';
import { reconcileSchedule } from './reconcileSchedule';

const RISK = 'group:default/risk';
const WHO_CAN = `Only ${RISK} or the service ci can`;
const DENIAL = `${WHO_CAN} launch restore in demo`;
const SCHEDULE_DENIAL = `${WHO_CAN} schedule restore in demo`;
const PLACE = { cluster: 'embedded', namespace: 'demo' };
const LAUNCH = {
  ...PLACE,
  name: 'restore',
  objective: 'Restore',
  pipeline: { name: 'restore' },
};
const TIMING = { schedule: '0 13 * * *', timeZone: 'UTC' };
const SCHEDULE = '/schedules/embedded/demo/restore';
const RUN = '/workloads/embedded/demo/restore';
const ADA = mockCredentials.user.header('user:default/ada');
/** A member of risk. */
const GRACE = mockCredentials.user.header('user:default/grace');
const asService = (subject: string) =>
  mockCredentials.service.header({
    onBehalfOf: mockCredentials.service(subject),
    targetPluginId: 'agent-workloads',
  });

let api: Awaited<ReturnType<typeof startApi>>;

function connect(...entries: Array<Omit<TemplateEntry, 'parameters'>>) {
  const templates = entries.map(entry => ({ ...entry, parameters: [] }));
  api.store.connections.set('demo', aConnectedNamespace({ templates }));
}

beforeEach(async () => {
  api = await startApi();
  connect({ name: 'restore', launchers: [RISK, 'ci'] });
  api.store.put({
    ...aTemplate({ metadata: { name: 'restore' } }),
    spec: { entrypoint: 'main', templates: [{ name: 'main', steps: [] }] },
  });
}, 60_000);
afterEach(() => api.stop());

function call(
  who: string,
  method: 'get' | 'post' | 'patch',
  path: string,
  body?: object,
) {
  const client = request(api.server);
  return client[method](`/api/agent-workloads${path}`)
    .set({ Authorization: who, 'Idempotency-Key': 'the-same-key' })
    .send(body);
}

async function expectDenial(response: request.Test, message = DENIAL) {
  expect((await response.expect(403)).body.error.message).toBe(message);
}

it('lets only launchers launch, preview and schedule', async () => {
  for (const [path, body, status] of [
    ['/workloads?dryRun=true', LAUNCH, 200],
    ['/workloads', LAUNCH, 201],
    ['/schedules', { launch: LAUNCH, timing: TIMING }, 201],
  ] as const) {
    await expectDenial(
      call(ADA, 'post', path, body),
      path === '/schedules' ? SCHEDULE_DENIAL : DENIAL,
    );
    await call(GRACE, 'post', path, body).expect(status);
  }
  expect(api.store.workloads.list()).toHaveLength(1);
});

it('lets not even a launcher run a schedule once its connection is read-only', async () => {
  await call(GRACE, 'post', '/schedules', {
    launch: LAUNCH,
    timing: TIMING,
  }).expect(201);
  api.store.connections.set('demo', aConnectedNamespace(READ_ONLY));
  const { body } = await call(GRACE, 'get', SCHEDULE).expect(200);
  expect(body.problem).toContain('read-only');
  expect(body.refusals.run).toContain('read-only');
});

it('says on the pipeline who can launch it', async () => {
  const read = async (who: string) =>
    (await call(who, 'get', '/pipelines').expect(200)).body.items;
  const launchers = [[RISK, 'ci']];
  expect(await read(ADA)).toMatchObject([
    { launchers, isLauncher: false, problems: [DENIAL] },
  ]);
  for (const who of [GRACE, asService('ci')])
    expect(await read(who)).toMatchObject([
      { launchers, isLauncher: true, problems: [] },
    ]);
});

it('lets no overlapping entry widen the launchers', async () => {
  const launch = (who: string) => call(who, 'post', '/workloads', LAUNCH);
  const restricted = { name: 'rest*', launchers: [RISK, 'ci'] };
  connect({ name: 'restore' }, { name: '*' }, restricted);
  await expectDenial(launch(ADA));
  connect(restricted, {
    name: 'restore',
    launchers: ['user:default/ada', 'user:default/Grace'],
  });
  await expectDenial(
    launch(ADA),
    `${DENIAL}, and only if they are also among user:default/ada or user:default/Grace`,
  );
  expect((await launch(GRACE)).status).toBe(201);
});

it('launches once for a listed service, and for no other', async () => {
  const launch = (subject: string, body = LAUNCH) =>
    call(asService(subject), 'post', '/workloads', body);
  await expectDenial(launch('other'));
  await expectDenial(launch(RISK));
  const { body } = await launch('ci').expect(201);
  expect((await launch('ci').expect(201)).body.uid).toBe(body.uid);
  await launch('ci', { ...LAUNCH, objective: 'Other' }).expect(409);
  expect(api.store.workloads.list().map(one => requesterOf(one, 1))).toEqual([
    { kind: 'unknown' },
  ]);
  connect({ name: 'restore' });
  await launch('ci', { ...LAUNCH, name: 'another' }).expect(403);
});

it('checks the user for whom an action is invoked', async () => {
  const invoke = (user: string, name: string, input = {}) =>
    api.actionsRegistry.invoke({
      id: `test:${name}`,
      input,
      credentials: mockCredentials.user(`user:default/${user}`, {
        actor: { subject: 'ci' },
      }),
    });
  const input = {
    ...PLACE,
    objective: 'Restore',
    pipeline: 'restore',
    idempotencyKey: 'the-same-key',
  };
  await expect(invoke('ada', 'launch-workload', input)).rejects.toThrow(DENIAL);
  await invoke('grace', 'launch-workload', input);
  for (const [user, pipelines] of Object.entries({
    ada: [],
    grace: ['restore'],
  }))
    expect(await invoke(user, 'list-environments')).toMatchObject({
      output: { connectedNamespaces: [{ pipelines }] },
    });
});

it('lets only launchers run a workload again', async () => {
  await call(GRACE, 'post', '/workloads', LAUNCH).expect(201);
  for (const workload of api.store.workloads.list())
    api.store.put({ ...workload, status: { attempt: 1, phase: 'Failed' } });
  const { controls } = (await call(ADA, 'get', RUN).expect(200)).body;
  expect(controls.refusals.runAgain).toBe(DENIAL);
  const body = { attempt: 1, specDigest: controls.specDigest };
  await expectDenial(call(ADA, 'post', `${RUN}/run-again`, body));
  const { status } = await call(GRACE, 'post', `${RUN}/run-again`, body);
  expect(status).toBeLessThan(300);
});

describe('a schedule', () => {
  const create = () =>
    call(GRACE, 'post', '/schedules', {
      launch: LAUNCH,
      timing: TIMING,
    }).expect(201);

  /** Reconciles at the scheduled time, and returns why nothing was launched. */
  async function reconcile(): Promise<string | undefined> {
    const { services, store, clock } = api;
    await clock.advance(Date.parse('2026-11-23T13:00:01Z') - +clock.now());
    await reconcileSchedule(
      { ...services, store },
      { namespace: 'demo', name: 'restore' },
    );
    const { problem } = (await call(ADA, 'get', SCHEDULE)).body;
    expect(store.workloads.list()).toHaveLength(problem ? 0 : 1);
    return problem;
  }

  it('can be suspended by others, but not run, changed or resumed', async () => {
    await create();
    const change = (generation: number, timing: object, launch?: object) =>
      call(ADA, 'patch', SCHEDULE, {
        generation,
        timing: { ...TIMING, ...timing },
        launch,
      });
    await expectDenial(
      call(ADA, 'post', `${SCHEDULE}/runs`, { generation: 1 }),
    );
    await expectDenial(change(1, { schedule: '* * * * *' }));
    await expectDenial(change(1, { suspend: true }, LAUNCH), SCHEDULE_DENIAL);
    const { body } = await change(1, { suspend: true }).expect(200);
    expect(body.refusals).toEqual({ run: DENIAL, change: DENIAL });
    await expectDenial(change(2, { suspend: false }));
  });

  it('stops when its author leaves the group, until a launcher saves it', async () => {
    await create();
    const user = await api.catalog.getEntityByRef('user:default/grace');
    if (user) user.relations = [];
    expect(await reconcile()).toContain(
      `user:default/grace, who may not launch it now. ${WHO_CAN} launch restore`,
    );
    const check = new JobCheck(api.services, api.store);
    await check.run(AbortSignal.timeout(60_000));
    await api.clock.advance(60_000);
    await check.run(AbortSignal.timeout(60_000));
    expect(api.notifications.send.mock.calls).toMatchObject([
      [{ recipients: { entityRef: [aConnectedNamespace().owner] } }],
    ]);
    const linus = mockCredentials.user.header('user:default/linus');
    await call(linus, 'patch', SCHEDULE, {
      generation: 1,
      timing: TIMING,
    }).expect(200);
    await api.clock.advance(24 * 3_600_000);
    await reconcileSchedule(
      { ...api.services, store: api.store },
      { namespace: 'demo', name: 'restore' },
    );
    expect(api.store.workloads.list().map(one => requesterOf(one, 1))).toEqual([
      { kind: 'known', by: 'user:default/linus' },
    ]);
  });

  it('keeps launching while the catalog is unavailable', async () => {
    await create();
    jest
      .spyOn(api.catalog, 'getEntitiesByRefs')
      .mockRejectedValue(new Error('down'));
    expect(await reconcile()).toBeUndefined();
  });

  it('from kubectl is bound only by RBAC', async () => {
    const schedule = aSchedule({ metadata: { name: 'restore' } });
    const spec = {
      objective: 'Restore',
      owner: aConnectedNamespace().owner,
      orchestration: { workflowTemplateRef: LAUNCH.pipeline },
    };
    api.store.schedules.put({
      ...schedule,
      spec: { ...TIMING, workloadTemplate: { spec } },
    });
    expect(await reconcile()).toBeUndefined();
  });
});
