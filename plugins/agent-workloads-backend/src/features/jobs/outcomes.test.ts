import { aSchedule, aTemplate } from '../../testUtils';
import { setUpJobs as setUpLeader } from './__testUtils__/setUpJobs';

jest.setTimeout(60_000);

const HOUR = 60;
const DAY = 24 * HOUR;
const TEN_MINUTES = { schedules: ['*/10 * * * *'] };
const listTitles = (sent: string[]) => sent.map(text => text.split('. ')[0]);

/** Starts on a Tuesday at noon, in UTC. */
async function setUpJobs(...args: Parameters<typeof setUpLeader>) {
  const jobs = await setUpLeader(...args);
  await jobs.pass(DAY - 10);
  return jobs;
}

describe('overdue', () => {
  it.each([
    ['two times and 15 minutes', TEN_MINUTES, 35],
    ['two intervals', { schedules: ['@every 1h'] }, 2 * HOUR + 15],
    [
      'one time and 15 minutes if they are hours apart',
      { schedules: ['0 13 * * *'], timezone: 'Europe/Berlin' },
      DAY + 15,
    ],
    [
      '14 more hours without a zone',
      { schedules: ['0 12 * * *'] },
      DAY + 14 * HOUR + 15,
    ],
    [
      'no more hours around the clock',
      { schedules: ['0 */6 * * *'] },
      6 * HOUR + 15,
    ],
    [
      "two times if Argo's zone isn't UTC",
      { schedules: ['0 7 * * *'] },
      2 * DAY + 9 * HOUR + 15,
    ],
    [
      'one weekly time',
      { schedules: ['CRON_TZ=UTC 0 12 * * tue'] },
      7 * DAY + 15,
    ],
  ])('takes %s', async (_, spec, minutes) => {
    const { putCron, pass, now, getJob, listSent } = await setUpJobs();
    putCron(spec, { lastScheduledTime: now() });
    await pass(minutes - 1);
    expect((await getJob()).state).toBe('NoResult');
    await pass(1, 1);
    const { state, message } = await getJob();
    expect(state).toBe('Overdue');
    expect(message).toMatch(
      /^It has started no run (since 2026-11-24 12:00 UTC|for [-\d]+ (1[28]:00 UTC|13:00 Europe\/Berlin))/,
    );
    expect(listSent()).toEqual([`Overdue: backup in demo. ${message}.`]);
  });

  it.each([
    [{ suspend: true }, {}, 'Suspended'],
    [{}, { phase: 'Stopped' }, 'Stopped'],
    [{ when: '{{= cronworkflow.failed == 0 }}' }, {}, 'NoResult'],
    [{ schedules: ['@every 1us'] }, {}, 'NotChecked'],
  ])('spares %j %j', async (spec, status, state) => {
    const { putCron, pass, getJob, listSent } = await setUpJobs();
    putCron({ ...TEN_MINUTES, ...spec }, status);
    await pass(DAY, 1);
    expect([(await getJob()).state, listSent()]).toEqual([state, []]);
  });

  it.each(['cronWorkflows', 'externalWorkflows'] as const)(
    "isn't checked while the backend can't read the %s",
    async cache => {
      const { api, putCron, pass, get, listSent } = await setUpJobs();
      putCron(TEN_MINUTES);
      api.store[cache].unlisted.set('demo', 'forbidden');
      await pass(DAY, 1);
      expect((await get('/jobs')).items).toMatchObject([
        { state: 'NotChecked' },
      ]);
      expect(listSent()).toEqual([]);
    },
  );

  it.each([
    ['a resumption', { suspend: true }],
    ['a new schedule', { schedules: ['0 0 1 1 *'] }],
  ])('counts from %s, also after a restart', async (_, before) => {
    const { putCron, pass, getJob, restart } = await setUpJobs();
    putCron({ ...TEN_MINUTES, ...before });
    await pass(1, DAY - 1);
    putCron(TEN_MINUTES);
    expect((await getJob()).state).toBe('NoResult');
    await pass(0);
    restart();
    await pass(34);
    expect((await getJob()).state).toBe('NoResult');
    await pass();
    expect((await getJob()).state).toBe('Overdue');
  });

  it("counts a schedule's deliberate skip as handled", async () => {
    const { api, pass, get, now } = await setUpJobs(null);
    const schedule = aSchedule({ spec: { schedule: '*/10 * * * *' } });
    api.store.schedules.put(schedule);
    await pass(DAY);
    expect((await get('/jobs')).items).toMatchObject([{ state: 'Overdue' }]);
    api.store.schedules.put({
      ...schedule,
      status: { lastScheduleTime: now() },
    });
    expect(await get('/jobs')).toMatchObject({ problemCount: 0 });
  });

  it('sends one notification when Argo stops, updates it after a day, and then reports one recovery', async () => {
    const { putCron, putRun, pass, now, send, listSent } = await setUpJobs();
    const putAll = () =>
      Object.entries({ backup: '*/5', sync: '*/10', report: '0' }).forEach(
        ([name, minute]) =>
          putCron(
            { schedules: [`${minute} * * * *`] },
            { lastScheduledTime: now() },
            { name },
          ),
      );
    putAll();
    await pass(25, 1, 10, 1, 3 * HOUR, 1);
    expect(listSent()).toEqual([
      expect.stringMatching(
        /^Overdue: backup in demo.* 1 more of your jobs has missed a time.*controller may be down/,
      ),
    ]);
    await pass(DAY);
    expect(listSent()[1]).toMatch(
      /^3 jobs are overdue. Overdue: backup in demo, sync in demo, and report in demo/,
    );
    await pass(HOUR);
    putAll();
    await pass();
    putRun('a', { phase: 'Succeeded' });
    await pass();
    expect(listTitles(listSent()).slice(2)).toEqual([
      'Recovered: backup in demo, and other jobs',
    ]);
    expect(
      new Set(send.mock.calls.map(([{ payload }]) => payload.scope)).size,
    ).toBe(1);
  });

  it('sends one notification for many problems that it finds at once', async () => {
    const { putCron, pass, listSent } = await setUpJobs();
    for (let index = 0; index < 40; index++)
      putCron({ schedules: ['0 2 * * 1-7'] }, {}, { name: `job-${index}` });
    await pass(1, 1, DAY, DAY);
    expect(listSent()).toEqual([
      expect.stringMatching(/^40 jobs have a problem.*and 35 more/),
    ]);
  });
});

describe('stuck', () => {
  const LOCKED = {
    phase: 'Pending',
    message: 'Waiting for demo/Mutex/db lock. Lock status: 0/1',
  };

  /** The template's three successes took up to five minutes, so its limit is 30. */
  async function setUpTemplate(minutes = [2, 5, 3]) {
    const jobs = await setUpJobs();
    const putRun: typeof jobs.putRun = (name, run) =>
      jobs.putRun(name, { ...run, isEvent: true });
    for (const [index, duration] of minutes.entries()) {
      putRun(`done-${index}`);
      await jobs.pass(duration);
      putRun(`done-${index}`, { phase: 'Succeeded' });
      await jobs.pass(0);
    }
    return { ...jobs, putRun, getJob: () => jobs.getJob('Template') };
  }

  it.each([
    [
      [2, 5, 3],
      30,
      'A run has taken 31 minutes, and the longest of its last 3 successes took 5 minutes',
    ],
    [[2, 5], DAY, 'A run has taken 24 hours'],
  ])(
    'after successes of %j minutes, takes %i',
    async (successes, limit, text) => {
      const { putRun, pass, getJob, listSent } = await setUpTemplate(successes);
      putRun('hangs');
      putRun('queued', LOCKED);
      await pass(limit - 1);
      expect((await getJob()).state).toBe('Healthy');
      await pass(1, 1);
      expect(await getJob()).toMatchObject({
        state: 'Stuck',
        message: text,
        run: expect.stringMatching(/^hangs-/),
      });
      await pass(3 * DAY, 1);
      expect(listSent()).toEqual([`Stuck: backup in demo. ${text}.`]);
    },
  );

  it.each([
    ['is paused', { spec: { suspend: true } }],
    ['is within its deadline', { spec: { activeDeadlineSeconds: 7_200 } }],
  ])('spares a run that %s', async (_, run) => {
    const { putRun, pass, getJob } = await setUpTemplate();
    putRun('a', run);
    await pass(HOUR);
    expect((await getJob()).state).toBe('Healthy');
  });

  it('counts neither a suspend step nor a pause that has ended', async () => {
    const { putRun, pass, getJob, now } = await setUpTemplate();
    const startedAt = now();
    const wait = {
      id: 'w',
      name: 'a.w',
      displayName: 'w',
      type: 'Suspend',
      phase: 'Running',
      startedAt,
    };
    const spec = { templates: [{ name: 'main', suspend: { duration: '2h' } }] };
    putRun('a', {
      spec,
      status: { nodes: { w: { ...wait, templateName: 'main' } } },
    });
    await pass(2 * HOUR);
    expect((await getJob()).state).toBe('Healthy');
    const ended = { ...wait, phase: 'Succeeded', finishedAt: now() };
    await pass(DAY);
    const pod = {
      id: 'p',
      name: 'a.p',
      displayName: 'p',
      type: 'Pod',
      phase: 'Running',
      startedAt: now(),
    };
    putRun('a', { spec, status: { nodes: { w: ended, p: pod } } });
    await pass(29);
    expect((await getJob()).state).toBe('Healthy');
    await pass();
    expect((await getJob()).state).toBe('Stuck');
  });

  it('counts a queue only while no run ends', async () => {
    const { putRun, pass, getJob } = await setUpTemplate();
    putRun('last', LOCKED);
    for (const name of ['a', 'b', 'c']) {
      await pass(20);
      putRun(name, { phase: 'Succeeded' });
    }
    await pass(0, 29);
    expect((await getJob()).state).toBe('Healthy');
    await pass();
    expect((await getJob()).message).toMatch(
      /^A run has been queued for 30 minutes/,
    );
  });
});

describe('failures', () => {
  it('counts the further ones once each, and reminds once a day', async () => {
    const { putCron, putRun, pass, restart, listSent, send } =
      await setUpJobs();
    putCron({});
    for (const name of ['a', 'b', 'c', 'd']) {
      putRun(name, { phase: 'Failed' });
      await pass(2 * HOUR);
      restart();
    }
    expect(listSent()).toHaveLength(1);
    await pass(18 * HOUR, 2 * DAY);
    expect(listSent().slice(1)).toEqual([
      expect.stringMatching(
        /^Failing: backup in demo. 3 more runs failed since the last notification/,
      ),
    ]);
    expect(send.mock.calls.map(([{ payload }]) => payload.link)).toEqual([
      expect.stringMatching(/^\/agent-workloads\/embedded\/demo\/a-\w+$/),
      '/agent-workloads/cron-workflows/embedded/demo/backup?runs=failed',
    ]);
  });

  it("doesn't let a later event replace the notification of earlier ones", async () => {
    const { putRun, pass, listSent, getJob } = await setUpJobs();
    for (const [index, phase] of [
      'Failed',
      'Succeeded',
      'Failed',
      'Failed',
      'Succeeded',
    ].entries()) {
      const parameters = [{ name: 'tenant', value: `${index}` }];
      const spec = { arguments: { parameters } };
      putRun(`tenant-${index}`, { phase, spec, isEvent: true });
      await pass();
    }
    await pass(HOUR);
    expect((await getJob('Template')).state).toBe('Failing');
    await pass(DAY);
    expect((await getJob('Template')).state).toBe('Healthy');
    expect(listSent()).toEqual([
      expect.stringMatching(/^Failing: backup in demo/),
      expect.stringMatching(
        /^Failing: backup in demo. 2 runs failed since the last notification/,
      ),
    ]);
  });

  it('tells a new owner of a job that still fails', async () => {
    const { connect, putCron, putRun, pass, send } = await setUpJobs({
      owner: 'group:default/old',
    });
    putCron({});
    putRun('a', { phase: 'Failed' });
    await pass();
    connect({ owner: 'group:default/new' });
    await pass(1, DAY);
    expect(
      send.mock.calls.map(
        ([{ recipients, payload }]) =>
          `${recipients.entityRef} ${payload.title}`,
      ),
    ).toEqual([
      'group:default/old Failing: backup in demo',
      'group:default/new Failing: backup in demo',
    ]);
  });

  it("isn't green after a run that was stopped, or after an older run's late success", async () => {
    const { putCron, putRun, pass, getJob } = await setUpJobs();
    putCron({});
    const states = [];
    for (const [name, run] of [
      ['a', { phase: 'Succeeded' }],
      ['b', { phase: 'Failed', shutdown: 'Terminate' }],
      ['slow', {}],
      ['c', { phase: 'Failed' }],
      ['slow', { phase: 'Succeeded' }],
    ] as const) {
      putRun(name, run);
      await pass();
      states.push((await getJob()).state);
    }
    expect(states).toEqual([
      'Healthy',
      'NoResult',
      'NoResult',
      'Failing',
      'Failing',
    ]);
  });

  it('starts over when its CronWorkflow is created again', async () => {
    const { api, putCron, putRun, pass, getJob, listSent } = await setUpJobs();
    putCron({});
    putRun('a', { phase: 'Failed' });
    await pass();
    const [cron] = api.store.cronWorkflows.list();
    await api.clock.jump(60_000);
    const creationTimestamp = api.clock.now().toISOString().replace('.000', '');
    api.store.put({
      ...cron,
      metadata: { ...cron?.metadata, uid: 'new', creationTimestamp },
    } as never);
    await pass();
    expect((await getJob()).state).toBe('NoResult');
    putRun('b', { phase: 'Failed' });
    await pass();
    expect(listTitles(listSent())).toEqual(
      Array(2).fill('Failing: backup in demo'),
    );
  });

  it('reports another kind of problem after an hour', async () => {
    const { putCron, putRun, pass, listSent } = await setUpJobs();
    putCron({});
    putRun('a', { phase: 'Failed' });
    await pass();
    putCron({ schedules: ['0 24 * * *'] });
    await pass(1, HOUR);
    expect(listTitles(listSent())).toEqual([
      'Failing: backup in demo',
      'Can’t start: backup in demo',
    ]);
  });

  it('tells whoever takes over a schedule whose requester had heard of its failure', async () => {
    const { api, pass, now, send } = await setUpJobs(null);
    api.store.schedules.put(aSchedule({ spec: { schedule: '0 0 1 1 *' } }));
    await api.services.jobs.recordRunEnd(
      api.store.clusterUid,
      { namespace: 'demo', kind: 'Schedule', name: 'nightly' },
      {
        id: 'run',
        outcome: 'failure',
        at: now(),
        reportedTo: 'user:default/left',
      },
      api.clock.now(),
    );
    await pass(1, 1);
    expect(send.mock.calls).toMatchObject([
      [
        {
          recipients: {
            entityRef: ['group:default/market-research', 'user:default/ada'],
          },
        },
      ],
    ]);
  });

  it('reports a blocked run under Forbid once, with its cause', async () => {
    const { putCron, putRun, pass, now, listSent } = await setUpJobs();
    putRun('a', { waits: 'CreateContainerConfigError: secret "db" not found' });
    putCron(
      { schedules: ['* * * * *'], concurrencyPolicy: 'Forbid' },
      { active: [{ name: 'a', uid: 'a' }], lastScheduledTime: now() },
    );
    await pass(1, 1, 1, 15, HOUR, DAY, 1);
    expect(listSent()).toEqual([
      expect.stringMatching(/^Overdue.*cause: missing Secret/),
    ]);
  });

  it('sends the other notifications if one fails, and that one later', async () => {
    const { putRun, pass, send } = await setUpJobs();
    send.mockRejectedValueOnce(new Error('unavailable'));
    putRun('a', { phase: 'Failed' });
    putRun('b', { phase: 'Failed', isEvent: true });
    await expect(pass()).rejects.toThrow('unavailable');
    expect(send).toHaveBeenCalledTimes(2);
    await pass(1, 1);
    expect(send).toHaveBeenCalledTimes(3);
  });
});

it('names a malformed schedule or template, and still checks the other jobs', async () => {
  const { api, putCron, pass, get } = await setUpJobs({
    templates: [{ name: '*', parameters: ['*'] }],
  });
  const workflowTemplateRef = { name: 'odd' };
  const spec = {
    entrypoint: 'main',
    templates: { main: {} },
    arguments: { parameters: 5 },
  };
  api.store.put({
    ...aTemplate({ metadata: workflowTemplateRef }),
    spec,
  } as never);
  for (const [name, workload] of Object.entries({
    a: { orchestration: { workflowTemplateRef } },
    b: { orchestration: 5, owner: [] },
    c: {
      orchestration: { workflowTemplateRef, parameters: 'x' },
      approval: 1,
      targetUrls: 2,
    },
  }))
    api.store.schedules.put(
      aSchedule({
        metadata: { name },
        spec: { workloadTemplate: { spec: workload } },
      } as never),
    );
  putCron({});
  await pass();
  expect((await get('/jobs')).items).toMatchObject([
    { name: 'a', state: 'CannotStart' },
    {},
    {},
    {},
  ]);
});

it('lists schedules and CronWorkflows together, with the problems first', async () => {
  const { api, putCron, putRun, pass, get } = await setUpJobs();
  putCron({}, {}, { name: 'audit' });
  putCron({});
  putCron({ schedules: ['0 0 30 2 *'] }, {}, { name: 'yearly' });
  api.store.schedules.put(aSchedule({ spec: { suspend: true } }));
  putRun('a', { phase: 'Failed' });
  await pass();
  expect(await get('/jobs')).toMatchObject({
    problemCount: 2,
    items: [
      { name: 'yearly', state: 'CannotStart' },
      { name: 'backup', state: 'Failing', lastRuns: [{ state: 'Failed' }] },
      { name: 'audit', kind: 'CronWorkflow', state: 'NoResult' },
      { name: 'nightly', kind: 'Schedule', state: 'Suspended' },
    ],
  });
});
