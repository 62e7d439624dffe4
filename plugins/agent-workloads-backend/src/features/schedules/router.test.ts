import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import {
  ANNOTATIONS,
  agentWorkloadReadPermission,
  type ScheduleTiming,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import request from 'supertest';
import {
  agentWorkloadConditions,
  createAgentWorkloadConditionalDecision,
} from '../../core/api/permissions/policyConditions';
import {
  anEnvironment,
  aSchedule,
  aScheduled,
  aTemplate,
} from '../../testUtils';
import { recordLaunchKey } from '../../core/api/launch/recordLaunchKey';
import { applySpecDefaults } from '../../core/domain/workload/spec';
import { startApi } from '../../core/wiring/__testUtils__/startApi';

const BASE = '/api/agent-workloads/schedules';
const NIGHTLY = `${BASE}/embedded/demo/nightly`;
const KEY = { namespace: 'demo', name: 'nightly' };
const DENY = { result: AuthorizeResult.DENY } as const;
const TIMING = { schedule: '0 6 * * *', timeZone: 'Europe/Berlin' };
const REQUEST = {
  launch: {
    cluster: 'embedded',
    namespace: 'demo',
    name: 'nightly',
    objective: 'Compare prices',
    targetUrls: ['https://shop.example/'],
    pipeline: { name: 'visual-analysis-template' },
  },
  timing: TIMING,
};

let api: Awaited<ReturnType<typeof startApi>>;
beforeEach(async () => {
  api = await startApi();
});
afterEach(() => api.stop());

const as = (user: string) =>
  mockCredentials.user.header(`user:default/${user}`);
const get = (path: string, who = as('ada')) =>
  request(api.server).get(path).set('Authorization', who);
const create = (body: object = REQUEST, who = as('ada'), key?: string) =>
  request(api.server)
    .post(BASE)
    .set({ Authorization: who, ...(key && { 'Idempotency-Key': key }) })
    .send(body);
const change = (generation: number, timing: ScheduleTiming, who = 'grace') =>
  request(api.server)
    .patch(NIGHTLY)
    .set('Authorization', as(who))
    .send({ generation, timing });
const remove = (uid: string) =>
  request(api.server)
    .delete(NIGHTLY)
    .query({ uid })
    .set('Authorization', as('grace'));
const runNow = (key = 'one-click', generation = 1, who = as('grace')) =>
  request(api.server)
    .post(`${NIGHTLY}/runs`)
    .set({ Authorization: who, 'Idempotency-Key': key })
    .send({ generation });
const stored = async () => {
  const schedule = await api.store.schedules.read(KEY);
  if (!schedule) throw new Error('there is no schedule');
  return schedule;
};

describe('a schedule whose pipeline changes', () => {
  const problem = async () => (await get(NIGHTLY)).body.problem;

  it('says at once that the pipeline does not take its values', async () => {
    await create({
      ...REQUEST,
      launch: { ...REQUEST.launch, parameters: { max_pages: '3' } },
    });
    expect(await problem()).toBeUndefined();
    const annotations = { 'agent-workloads.io/user-parameters': '' };
    api.store.put(aTemplate({ metadata: { annotations } }));
    expect(await problem()).toMatch(
      /^Its values no longer fit the pipeline: .*max_pages/,
    );
  });
});

describe('the defaults of a pipeline', () => {
  const setDefaults = (approval: object, gateSeconds?: string) => {
    const annotations = {
      [ANNOTATIONS.approvalDefaults]: JSON.stringify(approval),
      ...(gateSeconds && { [ANNOTATIONS.gateSeconds]: gateSeconds }),
    };
    api.store.put(aTemplate({ metadata: { annotations } }));
  };
  const run = async () => {
    await api.clock.advance(60_000);
    const { generation } = (await stored()).metadata;
    const { body } = await runNow(
      `click-${api.clock.now().getTime()}`,
      generation,
    ).expect(201);
    return applySpecDefaults(body.spec);
  };
  const putUnmarked = (fields: object = {}, annotations = {}) => {
    const { objective, targetUrls, pipeline } = REQUEST.launch;
    const spec = {
      objective,
      targetUrls,
      orchestration: { workflowTemplateRef: pipeline },
      ...fields,
    };
    api.store.schedules.put(
      aSchedule({
        metadata: { annotations },
        spec: { workloadTemplate: { spec } },
      }),
    );
  };

  it('reach each run of a new schedule, except where its author chose', async () => {
    setDefaults({ mode: 'Manual', onTimeout: 'Hold' });
    const launch = {
      ...REQUEST.launch,
      approval: { onTimeout: 'Hold' },
      fallbackGateSeconds: 7200,
    };
    const { body } = await create({ ...REQUEST, launch });
    expect(body.spec.approval).toEqual(launch.approval);
    expect(await run()).toMatchObject({
      approval: { mode: 'Manual' },
      timeouts: { suspendGate: 7200 },
    });

    setDefaults({ mode: 'Policy' }, '600');
    expect((await change(1, { schedule: '@daily' })).body).toMatchObject({
      requester: 'user:default/ada',
      manifest: expect.stringContaining('mode: Policy\n'),
      differences: [
        { field: 'onTimeout', schedule: 'Hold', pipeline: 'Reject' },
      ],
    });
    expect(await run()).toMatchObject({
      approval: { mode: 'Policy', onTimeout: 'Hold' },
      timeouts: { suspendGate: 600 },
    });
  });

  it("leave the form's gate time to a schedule that another client edits", async () => {
    await create({
      ...REQUEST,
      launch: { ...REQUEST.launch, fallbackGateSeconds: 7200 },
    });
    await request(api.server)
      .patch(NIGHTLY)
      .set('Authorization', as('ada'))
      .send({ generation: 1, ...REQUEST })
      .expect(200);
    expect((await run()).timeouts.suspendGate).toBe(7200);
  });

  it.each([
    [{}, '7200', 7200],
    [{}, '600', 1800],
    [{ suspendGate: 1800 }, '7200', 1800],
  ])(
    'give another schedule only a longer gate time: %j and %s make %d',
    async (timeouts, gateSeconds, suspendGate) => {
      setDefaults({ mode: 'Policy', threshold: '0.96' }, gateSeconds);
      putUnmarked({ timeouts });
      const { body } = await change(1, TIMING);
      expect(body.differences).toContainEqual({
        field: 'mode',
        schedule: 'PolicyThenManual',
        pipeline: 'Policy',
      });
      expect(await run()).toMatchObject({
        approval: { mode: 'PolicyThenManual' },
        autoApproveThreshold: '0.95',
        timeouts: { suspendGate },
      });
    },
  );

  it.each([
    ['an earlier release', { [ANNOTATIONS.launchId]: 'id' }, 'Policy'],
    ['Git', {}, 'Manual'],
  ])(
    'after an edit of the workload of a schedule from %s',
    async (_from, annotations, mode) => {
      setDefaults({ mode: 'Manual' });
      putUnmarked({}, annotations);
      const { body } = await request(api.server)
        .patch(NIGHTLY)
        .set('Authorization', as('ada'))
        .send({ ...REQUEST, generation: 1 });
      expect(body.requester).toBe('user:default/ada');
      setDefaults({ mode: 'Policy' });
      expect((await run()).approval.mode).toBe(mode);
    },
  );

  it.each([
    [{}, 201],
    [{ [ANNOTATIONS.pipelineDefaults]: 'false' }, 400],
  ])(
    "can't be turned off in the author's name with %j",
    async (replacement, status) => {
      await create();
      const { metadata, ...schedule } = await stored();
      const { [ANNOTATIONS.pipelineDefaults]: _, ...others } =
        metadata.annotations ?? {};
      const annotations = { ...others, ...replacement };
      api.store.schedules.put({
        ...schedule,
        metadata: { ...metadata, annotations },
      });
      expect((await get(NIGHTLY).expect(200)).body.requester).toBeUndefined();
      await runNow().expect(status);
    },
  );

  it('are not compared with a malformed schedule, or for a caller who may not read them', async () => {
    putUnmarked({ approval: { approvers: 1 } });
    expect((await get(NIGHTLY)).body.differences).toEqual([]);
    api.decisions['agentworkload.environment.read'] = DENY;
    const { body } = await get(NIGHTLY, as('grace')).expect(200);
    expect(body.differences).toBeUndefined();
  });
});

it('answers a repeated Run now with the run that the cleanup has removed', async () => {
  await create();
  const { uid } = (await runNow()).body;
  for (const workload of api.store.workloads.list()) {
    await recordLaunchKey(api.services, api.store, workload);
    const metadata = { ...workload.metadata, finalizers: [] };
    api.store.put({ ...workload, metadata });
    api.store.remove('AgentWorkload', metadata);
  }
  await api.clock.advance(60_000);
  expect((await runNow().expect(201)).body.uid).toBe(uid);
  expect(api.store.workloads.list()).toEqual([]);
});

describe('POST /schedules', () => {
  it('creates a schedule, with the caller as its requester, and lists the next times', async () => {
    const { body, status } = await create();
    expect(status).toBe(201);
    expect(body).toMatchObject({
      name: 'nightly',
      owner: 'user:default/ada',
      requester: 'user:default/ada',
      timing: TIMING,
      running: 0,
      refusals: {},
    });
    expect(body.manifest).toContain('https://shop.example/');
    expect(body.nextRuns).toHaveLength(5);
    expect(body.nextRuns[0]).toBe('2026-11-24T05:00:00Z');
    const { warnings, ...schedule } = body;
    expect(warnings).toEqual([expect.stringContaining('only 30 minutes')]);
    expect((await get(NIGHTLY)).body).toEqual(schedule);
    expect(api.auditEvent.success).toHaveBeenCalled();
  });

  it('makes a short name if none is given', async () => {
    const { name: _name, ...launch } = REQUEST.launch;
    const { body } = await create({ ...REQUEST, launch });
    expect(body.name).toMatch(/^visual-analysis-template-[a-z0-9]{5}$/);
  });

  it.each([
    {
      why: 'a workload that could not be launched',
      launch: { pipeline: { name: 'missing' } },
      said: 'There is no WorkflowTemplate missing',
    },
    {
      why: 'times that never come',
      timing: { schedule: '0 0 30 2 *' },
      said: 'matches no day of any year',
    },
    {
      why: 'an unknown time zone',
      timing: { schedule: '@daily', timeZone: 'Mars/Base' },
      said: 'There is no time zone "Mars/Base"',
    },
    {
      why: 'a name without room for that of its workloads',
      launch: { name: 'a'.repeat(44) },
      said: 'at most 43 are allowed',
    },
  ])('refuses $why', async ({ launch, timing, said }) => {
    const { body, status } = await create({
      launch: { ...REQUEST.launch, ...launch },
      timing: timing ?? TIMING,
    });
    expect(status).toBe(400);
    expect(body.error.message).toContain(said);
    expect(api.store.schedules.cache.list()).toEqual([]);
  });

  it('creates a schedule again in the minute in which the deleted one launched a run', async () => {
    const { uid } = (await create()).body;
    expect((await runNow()).status).toBe(201);
    await remove(uid);
    expect((await create()).status).toBe(201);
  });

  it('refuses a second schedule of the same name', async () => {
    await create();
    const { body, status } = await create();
    expect(status).toBe(409);
    expect(body.error.message).toContain('Choose another name');
  });

  describe('with an Idempotency-Key', () => {
    const { name: _name, ...unnamed } = REQUEST.launch;
    const again = (body: object = REQUEST, who = as('ada')) =>
      create(body, who, 'click-of-ada');

    it.each([REQUEST, { ...REQUEST, launch: unnamed }])(
      'creates one schedule when the answer is lost',
      async body => {
        api.auditEvent.success.mockRejectedValueOnce(new Error('lost'));
        expect((await again(body)).status).toBe(500);
        const { status, body: created } = await again(body);
        expect(status).toBe(201);
        const uids = api.store.schedules.cache
          .list()
          .map(({ metadata }) => metadata.uid);
        expect(uids).toEqual([created.uid]);
      },
    );

    it('creates another schedule for another person', async () => {
      const body = { ...REQUEST, launch: unnamed };
      await again(body);
      expect((await again(body, as('grace'))).status).toBe(201);
      expect(api.store.schedules.cache.list()).toHaveLength(2);
    });

    it("returns the schedule although the pipeline's defaults have changed", async () => {
      const annotate = (annotations: Record<string, string>) =>
        api.store.put(aTemplate({ metadata: { annotations } }));
      annotate({ [ANNOTATIONS.approvalDefaults]: '{"mode":"Manual"}' });
      const { uid } = (await again().expect(201)).body;
      annotate({ [ANNOTATIONS.runSeconds]: '900' });
      expect((await again().expect(201)).body.uid).toBe(uid);
    });

    it('refuses the key for other content', async () => {
      await again();
      const timing = { ...TIMING, schedule: '0 7 * * *' };
      const { status, body } = await again({ ...REQUEST, timing });
      expect(status).toBe(409);
      expect(body.error.message).toContain('Use a new key');
    });
  });

  it.each(['agentworkload.create', 'agentworkload.schedule'])(
    'needs the permission %s',
    async permission => {
      api.decisions[permission] = DENY;
      const { body, status } = await create();
      expect(status).toBe(403);
      expect(body.error.message).toContain(permission);
      expect(api.failedEvents).toEqual(['schedule-create']);
    },
  );

  it('needs a person', async () => {
    const service = mockCredentials.service.header();
    expect((await create(REQUEST, service)).status).toBe(403);
  });

  it('says what to do in a cluster that does not know schedules yet', async () => {
    api.store.schedules.cache.problem = 'apply install/base again';
    const refused = await create();
    expect(refused.status).toBe(503);
    expect(refused.body.error.message).toContain('apply install/base again');
    const { body } = await get(BASE);
    expect(body).toEqual({
      items: [],
      total: 0,
      incomplete: [
        { cluster: 'embedded', message: 'schedules: apply install/base again' },
      ],
    });
  });
});

describe('PATCH /schedules/…', () => {
  it('makes the caller the requester only if they save it without moving it', async () => {
    await create();
    const { body, status } = await change(1, { schedule: '@hourly' });
    expect(status).toBe(200);
    expect(body).toMatchObject({
      generation: 2,
      requester: 'user:default/ada',
      timing: { schedule: '@hourly' },
    });
    const same = await change(2, { schedule: '@hourly' }, 'linus');
    expect(same.body).toMatchObject({
      generation: 2,
      requester: 'user:default/linus',
    });
  });

  it('does not change what the caller has not seen', async () => {
    await create();
    const now = await stored();
    const objective = 'Buy the shop';
    const workloadTemplate = {
      spec: { ...now.spec.workloadTemplate.spec, objective },
    };
    api.store.schedules.put({
      ...now,
      spec: { ...now.spec, workloadTemplate },
    });
    const seen = await get(NIGHTLY);
    expect(seen.body.requester).toBeUndefined();
    expect((await change(1, TIMING)).status).toBe(409);
    expect((await change(2, TIMING)).body.requester).toBe('user:default/grace');
  });

  it('tries again if the status was written meanwhile', async () => {
    const schedule = api.store.schedules.put(aSchedule());
    let writes = 0;
    api.store.beforeWrite = () => {
      writes += 1;
      if (writes === 1)
        api.store.schedules.put({ ...schedule, status: { conditions: [] } });
    };
    expect((await change(1, { schedule: '@daily' })).status).toBe(200);
  });

  it('lets whoever may not launch suspend a schedule, but not resume it', async () => {
    api.store.schedules.put(aSchedule());
    api.decisions['agentworkload.create'] = DENY;
    const run = expect.stringContaining('agentworkload.create');
    expect((await get(NIGHTLY)).body.refusals).toEqual({ run });
    const { body, status } = await change(1, { ...TIMING, suspend: true });
    expect(status).toBe(200);
    expect(body).toMatchObject({
      nextRuns: [],
      refusals: { change: expect.stringContaining('agentworkload.create') },
    });
    expect((await change(2, TIMING)).status).toBe(403);
  });
});

describe('PATCH /schedules/… with another workload', () => {
  const changeLaunch = (launch: object) =>
    request(api.server)
      .patch(NIGHTLY)
      .set('Authorization', as('ada'))
      .send({
        generation: 1,
        timing: TIMING,
        launch: { ...REQUEST.launch, ...launch },
      });

  it('launches it from now on, and keeps what no launch can say', async () => {
    const resources = { requests: { cpu: '2' } };
    const { spec } = aSchedule();
    const workloadTemplate = {
      spec: { ...spec.workloadTemplate.spec, resources },
    };
    api.store.schedules.put(aSchedule({ spec: { workloadTemplate } }));
    const { body, status } = await changeLaunch({ objective: 'Buy nothing' });
    expect(status).toBe(200);
    expect(body).toMatchObject({
      name: 'nightly',
      objective: 'Buy nothing',
      requester: 'user:default/ada',
      spec: { objective: 'Buy nothing', resources },
    });
  });

  it('saves it in the minute in which the schedule launched a run', async () => {
    await create();
    expect((await runNow()).status).toBe(201);
    const { body, status } = await changeLaunch({ objective: 'Buy nothing' });
    expect(status).toBe(200);
    expect(body.objective).toBe('Buy nothing');
    expect(api.store.workloads.list()).toHaveLength(1);
  });

  it.each([
    [{ pipeline: { name: 'missing' } }, 'There is no WorkflowTemplate missing'],
    [{ namespace: 'other' }, 'launches runs only where it is'],
  ])('refuses %j', async (launch, said) => {
    await create();
    const { body, status } = await changeLaunch(launch);
    expect(status).toBe(400);
    expect(body.error.message).toContain(said);
    expect((await stored()).metadata.generation).toBe(1);
  });
});

describe('POST /schedules/…/runs', () => {
  it('launches a run of the schedule for the caller, once for each click', async () => {
    await create();
    const first = await runNow();
    expect(first.status).toBe(201);
    expect(first.body).toMatchObject({
      requester: 'user:default/grace',
      owner: 'user:default/ada',
    });
    await api.clock.advance(61_000);
    expect((await runNow()).body.name).toBe(first.body.name);
    const { body } = await get(NIGHTLY);
    expect(body).toMatchObject({
      running: 1,
      lastRun: { name: first.body.name },
    });
    const listed = await get('/api/agent-workloads/workloads?schedule=nightly');
    expect(listed.body.total).toBe(1);
    const others = await get('/api/agent-workloads/workloads?schedule=night');
    expect(others.body.total).toBe(0);
  });

  it("keeps the schedule's requester an author, and warns if nobody is left to approve", async () => {
    await create(REQUEST, as('linus')).expect(201);
    const { body } = await runNow().expect(201);
    expect(body.warnings).toEqual([
      'The only possible approvers are user:default/grace and user:default/linus, who requested the run or chose what it runs',
    ]);
    const getAuthors = (name: string) =>
      api.store.workloads.get({ ...KEY, name })?.metadata.annotations?.[
        ANNOTATIONS.scheduleAuthors
      ];
    expect(getAuthors(body.name)).toBe('{"authors":["user:default/linus"]}');
    await api.clock.advance(61_000);
    const own = await runNow('his-own-click', 1, as('linus')).expect(201);
    expect(own.body.warnings).toBeUndefined();
    expect(getAuthors(own.body.name)).toBeUndefined();
  });

  it('answers a retry without a key with the same run, and says that it launched nothing', async () => {
    await create();
    const send = () =>
      request(api.server)
        .post(`${NIGHTLY}/runs`)
        .set('Authorization', as('grace'))
        .send({ generation: 1 })
        .expect(201);
    const { name } = (await send()).body;
    expect((await send()).body).toMatchObject({
      name,
      warnings: [expect.stringMatching(/^Nothing was launched/)],
    });
    expect(api.store.workloads.list()).toHaveLength(1);
  });

  it('refuses another click, person or version in the same minute, while the run is still active', async () => {
    await create();
    const send = (user: string, generation = 1) =>
      request(api.server)
        .post(`${NIGHTLY}/runs`)
        .set('Authorization', as(user))
        .send({ generation });
    expect((await send('grace').expect(201)).body.isRunNow).toBe(true);
    const refused = [await runNow('another-click'), await send('ada')];
    await request(api.server)
      .patch(NIGHTLY)
      .set('Authorization', as('grace'))
      .send({ generation: 1, timing: { ...REQUEST.timing, suspend: true } })
      .expect(200);
    for (const { status, body } of [...refused, await send('grace', 2)]) {
      expect(status).toBe(409);
      expect(body.error.message).toMatch(/^Nothing was launched/);
    }
    expect(api.store.workloads.list()).toHaveLength(1);
  });

  it('says that the run of this minute has ended, and when another one can start', async () => {
    await create();
    const { name } = (await runNow('the-first-click')).body;
    for (const run of api.store.workloads.list())
      api.store.put({ ...run, status: { phase: 'Failed' } });
    await api.clock.advance(20_000);
    const { status, body } = await runNow('another-click');
    expect(status).toBe(409);
    expect(body.error.message).toBe(
      `Nothing was launched, because a schedule of this name has already launched ${name} in this minute. Try again in 40 s`,
    );
    expect(api.store.workloads.list()).toHaveLength(1);
    await api.clock.advance(40_000);
    const next = await runNow('another-click');
    expect(next.status).toBe(201);
    expect(next.body.name).not.toBe(name);
  });

  it('launches once for a double click and for two people, also if replicas have not seen the run', async () => {
    await create();
    const release = api.store.workloads.hold();
    const clicks = await Promise.all([runNow(), runNow()]);
    const other = await runNow('one-click', 1, as('ada'));
    release();
    const launched = api.store.workloads.list();
    expect(launched).toHaveLength(1);
    expect(other.status).toBe(409);
    for (const { status, body } of clicks) {
      expect(status).toBe(201);
      expect(body.name).toBe(launched[0]?.metadata.name);
    }
  });

  it('does not ask to wait in an environment that is being removed', async () => {
    await create();
    await runNow('the-first-click');
    const { metadata, ...environment } = anEnvironment();
    const annotations = { [ANNOTATIONS.removing]: '2026-11-23T12:00:00Z' };
    api.store.put({ ...environment, metadata: { ...metadata, annotations } });
    const { status, body } = await runNow('another-click');
    expect(status).toBe(409);
    expect(body.error.message).toContain('started to remove the environment');
  });

  it('waits for the last run if the schedule has one at a time', async () => {
    api.store.schedules.put(
      aSchedule({ spec: { concurrencyPolicy: 'Forbid' } }),
    );
    api.store.put(aScheduled('2026-11-22T06:00Z', 'Suspended'));
    const { body, status } = await runNow();
    expect(status).toBe(409);
    expect(body.error.message).toContain('has not ended');
  });

  it('launches nothing that the caller has not seen', async () => {
    await create();
    await change(1, { schedule: '@hourly' });
    expect((await runNow()).status).toBe(409);
    expect((await runNow('next-click', 2)).status).toBe(201);
  });

  it('needs the permission to launch, and a person', async () => {
    await create();
    const service = mockCredentials.service.header();
    expect((await runNow('by-a-service', 1, service)).status).toBe(403);
    api.decisions['agentworkload.create'] = DENY;
    expect((await get(NIGHTLY)).body.refusals).toEqual({
      run: expect.stringContaining('agentworkload.create'),
    });
    expect((await runNow()).status).toBe(403);
    expect(api.store.workloads.list()).toEqual([]);
  });
});

describe('DELETE /schedules/…', () => {
  it('deletes the schedule that the caller saw, and no other', async () => {
    const { metadata } = api.store.schedules.put(aSchedule());
    expect((await remove('another')).body.changed).toBe(false);
    expect((await remove(metadata.uid)).body).toEqual({
      changed: true,
      message: 'The schedule is deleted. Its runs stay',
    });
    expect((await remove(metadata.uid)).status).toBe(404);
  });

  it('needs the permission, and says so before', async () => {
    const { metadata } = api.store.schedules.put(aSchedule());
    api.decisions['agentworkload.schedule'] = DENY;
    const { refusals } = (await get(NIGHTLY)).body;
    const said = expect.stringContaining('agentworkload.schedule');
    expect(refusals).toEqual({ change: said, delete: said });
    expect((await remove(metadata.uid)).status).toBe(403);
  });
});

describe('GET /schedules', () => {
  it('finds schedules by name or objective, page by page', async () => {
    for (const name of ['c-prices', 'a-prices', 'b-prices', 'other'])
      api.store.schedules.put(aSchedule({ metadata: { name } }));
    expect((await get(`${BASE}?pipeline=other`)).body.total).toBe(0);
    const { body } = await get(
      `${BASE}?q=-PRICES&limit=2&pipeline=visual-analysis-template`,
    );
    expect(body).toMatchObject({
      total: 3,
      items: [{ name: 'a-prices' }, { name: 'b-prices' }],
    });
    expect(body.items[0].manifest).toBeUndefined();
    const next = await get(
      `${BASE}?q=-prices&limit=2&cursor=${body.nextCursor}`,
    );
    expect(next.body.items).toMatchObject([{ name: 'c-prices' }]);
    expect(next.body.nextCursor).toBeUndefined();
  });

  it('shows the newest run and how many have not ended', async () => {
    api.store.schedules.put(aSchedule());
    for (const [day, phase] of [
      ['21', 'Running'],
      ['23', 'Completed'],
      ['22', 'Suspended'],
    ] as const)
      api.store.put(aScheduled(`2026-11-${day}T06:00Z`, phase));
    const { body } = await get(BASE);
    expect(body.items).toMatchObject([
      { running: 2, lastRun: { state: 'Completed' } },
    ]);

    const rerun = aScheduled('2026-11-20T06:00Z', 'Failed');
    const startedAt = '2026-11-23T12:09:00Z';
    api.store.put({
      ...rerun,
      status: { ...rerun.status, attempt: 2, startedAt },
    });
    expect((await get(BASE)).body.items).toMatchObject([
      { lastRun: { state: 'Failed', beganAt: startedAt } },
    ]);
  });

  it('hides schedules whose workloads the caller may not read', async () => {
    await create();
    api.decisions[agentWorkloadReadPermission.name] =
      createAgentWorkloadConditionalDecision(
        agentWorkloadReadPermission,
        agentWorkloadConditions.isRequester({ users: ['user:default/ada'] }),
      );
    expect((await get(BASE)).body.total).toBe(1);
    // After another change, nobody is the requester.
    const now = await stored();
    const other = { ...now.spec.workloadTemplate.spec, objective: 'Other' };
    const spec = { ...now.spec, workloadTemplate: { spec: other } };
    api.store.schedules.put({ ...now, spec });
    expect((await get(BASE)).body.total).toBe(0);
    expect((await get(NIGHTLY)).status).toBe(404);
    expect((await change(2, TIMING)).status).toBe(404);
  });

  it('gives a schedule that names no owner that of its environment', async () => {
    const { metadata, ...environment } = anEnvironment();
    const annotations = { [ANNOTATIONS.owner]: 'pricing' };
    api.store.put({ ...environment, metadata: { ...metadata, annotations } });
    const schedule = aSchedule();
    delete schedule.spec.workloadTemplate.spec.owner;
    api.store.schedules.put(schedule);
    expect((await get(BASE)).body.items).toMatchObject([
      { owner: 'group:default/pricing' },
    ]);
  });

  it('shows a schedule whose template makes no sense', async () => {
    const workloadTemplate = { spec: { objective: 7 } };
    api.store.schedules.put(
      aSchedule({ spec: { schedule: 'x', workloadTemplate } as never }),
    );
    const { body } = await get(BASE);
    expect(body.items).toMatchObject([
      { objective: '', nextRuns: [], problem: expect.stringContaining('five') },
    ]);
  });
});
