import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { setUpJobs } from './__testUtils__/setUpJobs';

jest.setTimeout(60_000);

const HOUR = 60;
const DAY = 24 * HOUR;
const JOB = '/jobs/embedded/demo/CronWorkflow/backup';
const NIGHTLY = { schedules: ['0 2 * * *'], timezone: 'Etc/UTC' };
const night = (day: number) => `2026-11-${day}T02:00:00Z`;

/** Starts on November 24 at 02:00, with a job that was created the day before. */
async function setUpNights(spec: object = {}, settings = {}) {
  const jobs = await setUpJobs({
    operators: ['user:default/ada'],
    ...settings,
  });
  const { putCron, putRun, pass, api } = jobs;
  const put = (status = {}, changes = {}) =>
    putCron({ ...NIGHTLY, ...spec, ...changes }, status);
  const passUntil = (time: string) =>
    pass((Date.parse(time) - api.clock.now().getTime()) / 60_000);
  put();
  await pass();
  await passUntil(night(24));
  return {
    ...jobs,
    put,
    passUntil,
    /** What Argo does at a night's time. */
    async schedule(day: number, run: object) {
      const scheduledTime = night(day);
      await passUntil(scheduledTime);
      const name = `backup-${Date.parse(scheduledTime) / 1000}`;
      put({ lastScheduledTime: scheduledTime });
      putRun(name, { ...run, scheduledTime });
      await pass();
      return name;
    },
    async submit(name: string, scheduledTime: string, phase: string) {
      putRun(name, { phase, scheduledTime });
      await pass();
    },
    summarize: async () => {
      const { state, missingCount = 0 } = await jobs.getJob();
      return `${state} ${missingCount}`;
    },
    listStates: async (query = '') =>
      (await jobs.get(`${JOB}/times${query}`)).items.map(
        ({ time, state }: { time: string; state: string }) =>
          `${time.slice(8, 10)} ${state}`,
      ),
    dismiss: (body: object, { user = 'ada', path = JOB } = {}) =>
      request(api.server)
        .post(`/api/agent-workloads${path}/dismissals`)
        .set(
          'Authorization',
          mockCredentials.user.header(`user:default/${user}`),
        )
        .send(body),
  };
}

const SUCCEEDED = { phase: 'Succeeded' };
const FAILED = { phase: 'Failed' };
const listTitles = (sent: string[]) => sent.map(text => text.split(':')[0]);

describe('a scheduled job', () => {
  it('is whole once its missed night and its failed days have succeeded', async () => {
    const job = await setUpNights();
    await job.schedule(24, SUCCEEDED);
    await job.schedule(25, FAILED);
    await job.schedule(26, FAILED);
    await job.passUntil('2026-11-27T02:16:00Z');
    expect(await job.summarize()).toBe('Overdue 3');
    expect(await job.listStates()).toEqual([
      '24 Succeeded',
      '25 Failed',
      '26 Failed',
      '27 Missed',
    ]);
    const states = [];
    for (const [day, phase] of [
      [25, 'Succeeded'],
      [26, 'Succeeded'],
      [27, 'Running'],
      [27, 'Succeeded'],
    ] as const) {
      await job.submit(`backfill-${day}`, night(day), phase);
      states.push(await job.summarize());
    }
    expect(states).toEqual([
      'Overdue 2',
      'Overdue 1',
      'NoResult 1',
      'Healthy 0',
    ]);
  });

  it('lists no day twice after its schedule was moved', async () => {
    const job = await setUpNights();
    await job.schedule(24, SUCCEEDED);
    await job.schedule(25, FAILED);
    job.put({}, { schedules: ['0 1 * * *'] });
    expect(await job.listStates('?from=2026-11-23T00:00:00Z')).toEqual([
      '23 NoRun',
      '24 Succeeded',
      '25 Failed',
    ]);
  });

  it("isn't repaired by another day's success, or by a plain Run now", async () => {
    const job = await setUpNights();
    await job.schedule(24, FAILED);
    await job.submit('other-day', night(20), 'Succeeded');
    await job.submit('now', job.now(), 'Succeeded');
    await job.submit('tomorrow', night(25), 'Succeeded');
    expect(await job.summarize()).toBe('Failing 1');
    expect(await job.listStates()).toEqual(['20 Succeeded', '24 Failed']);
  });

  it("isn't made Failing by a backfill or a plain Run now", async () => {
    const job = await setUpNights();
    await job.schedule(24, SUCCEEDED);
    await job.submit('now', job.now(), 'Failed');
    expect(await job.summarize()).toBe('Healthy 0');
    await job.submit('old', '2026-08-01T02:00:00Z', 'Failed');
    expect(await job.summarize()).toBe('Healthy 1');
    expect(await job.listStates()).toEqual(['01 Failed', '24 Succeeded']);
    expect(job.listSent()).toEqual([]);
  });

  it('follows its latest time, whichever run ends last', async () => {
    const job = await setUpNights();
    const slow = await job.schedule(24, {});
    await job.schedule(25, FAILED);
    job.putRun(slow, { ...SUCCEEDED, scheduledTime: night(24) });
    await job.pass();
    expect(await job.summarize()).toBe('Failing 1');
  });

  it('says in its recovery what is still missing, which it shows for 30 days', async () => {
    const job = await setUpNights();
    await job.schedule(24, FAILED);
    await job.schedule(25, SUCCEEDED);
    expect(job.listSent()[1]).toBe(
      'Recovered: backup in demo. Its last run succeeded. 1 earlier time is still missing.',
    );
    job.put({}, { suspend: true });
    await job.pass(0, 28 * DAY);
    expect(await job.summarize()).toBe('Suspended 1');
    await job.pass(2 * DAY);
    expect(await job.summarize()).toBe('Suspended 0');
  });

  it('needs only its state if it runs every few minutes', async () => {
    const job = await setUpNights({ schedules: ['*/5 * * * *'] });
    await job.schedule(24, FAILED);
    await job.submit('older', '2026-11-24T01:55:00Z', 'Succeeded');
    expect(await job.summarize()).toBe('Failing 0');
    expect(await job.get(`${JOB}/times`)).toEqual({
      items: [],
      problem: expect.stringContaining('keeps only its state'),
    });
  });

  it('has a problem if its stopStrategy applies after a failure', async () => {
    const job = await setUpNights();
    await job.schedule(24, FAILED);
    job.put({ phase: 'Stopped', lastScheduledTime: night(24) });
    await job.pass(HOUR);
    expect(job.listSent()[1]).toMatch(/^Can’t start.*stopStrategy/);
  });
});

it("offers no run while a job's template is missing", async () => {
  const workflowSpec = { workflowTemplateRef: { name: 'gone' } };
  const job = await setUpNights({ workflowSpec });
  expect((await job.get('/jobs')).items).toMatchObject([
    { refusals: { run: "The WorkflowTemplate gone doesn't exist" } },
  ]);
});

describe('a missed time', () => {
  it('is reported after 15 minutes, and outlives the next success', async () => {
    const job = await setUpNights();
    await job.schedule(24, SUCCEEDED);
    await job.passUntil('2026-11-25T02:14:00Z');
    expect(await job.summarize()).toBe('Healthy 0');
    await job.pass(1, 1);
    expect(job.listSent()).toEqual([
      expect.stringMatching(/^Overdue.*no run for 2026-11-25 02:00 UTC/),
    ]);
    await job.schedule(26, SUCCEEDED);
    expect(await job.summarize()).toBe('Healthy 1');
  });

  it.each([
    ['a suspension', { suspend: true }, 0],
    ['when', { when: '{{= false }}' }, 0],
    ['another schedule', { schedules: ['0 2 1 1 *'] }, 0],
    [
      'a missing template',
      { workflowSpec: { workflowTemplateRef: { name: 'gone' } } },
      2,
    ],
  ])('is counted or not under %s', async (_, changes, count) => {
    const job = await setUpNights();
    await job.schedule(24, SUCCEEDED);
    const status = { lastScheduledTime: night(24) };
    job.put(status, changes);
    await job.pass(1, DAY, DAY + HOUR);
    job.put(status);
    await job.pass(1, HOUR);
    expect(await job.summarize()).toBe(
      count ? `NoResult ${count}` : 'Healthy 0',
    );
  });

  it.each([{ suspend: true }, { schedules: ['0 4 * * *'] }])(
    'stays one if the job gets %j right after it',
    async changes => {
      const job = await setUpNights();
      await job.pass(3);
      job.put({}, changes);
      await job.pass();
      expect(await job.listStates()).toEqual(['24 Missed']);
    },
  );

  it("isn't one whose run takes long, or ended while the backend was down", async () => {
    const job = await setUpNights();
    const name = await job.schedule(24, {});
    await job.pass(HOUR);
    expect(await job.listStates()).toEqual(['24 Running']);
    expect(await job.summarize()).toBe('NoResult 0');
    job.putRun(name, { ...SUCCEEDED, scheduledTime: night(24) });
    await job.api.clock.jump(DAY * 60_000);
    job.put({ lastScheduledTime: night(25) });
    await job.pass();
    expect(await job.listStates()).toEqual(['24 Succeeded', '25 Missed']);
    await job.submit('found-later', night(25), 'Succeeded');
    expect(await job.summarize()).toBe('Healthy 0');
  });

  it("is reported if a backfill's run makes Argo skip it", async () => {
    const job = await setUpNights({ concurrencyPolicy: 'Forbid' });
    await job.schedule(24, SUCCEEDED);
    await job.passUntil('2026-11-25T01:55:00Z');
    await job.submit('backfill', night(20), 'Running');
    const lastScheduledTime = night(24);
    job.put({
      lastScheduledTime,
      active: [{ name: 'backfill', uid: 'backfill' }],
    });
    await job.pass(9);
    await job.submit('backfill', night(20), 'Succeeded');
    job.put({ lastScheduledTime });
    await job.pass(10, 1);
    expect(await job.summarize()).toBe('Overdue 1');
    expect(job.listSent()).toEqual([expect.stringContaining('backfill')]);
  });

  it("isn't made up for a controller in another time zone", async () => {
    const job = await setUpNights({ timezone: undefined });
    for (const day of [24, 25, 26]) {
      const scheduledTime = `2026-11-${day}T07:00:00Z`;
      await job.passUntil(scheduledTime);
      job.put({ lastScheduledTime: scheduledTime });
      await job.submit(
        `backup-${Date.parse(scheduledTime) / 1000}`,
        scheduledTime,
        'Succeeded',
      );
      await job.pass(12 * HOUR);
    }
    expect(await job.summarize()).toBe('Healthy 0');
    expect(await job.listStates()).toEqual(
      [24, 25, 26].map(day => `${day} Succeeded`),
    );
  });
});

describe('a dismissal', () => {
  it('needs an operator, and makes no job healthy', async () => {
    const job = await setUpNights();
    await job.schedule(24, SUCCEEDED);
    await job.schedule(25, FAILED);
    await job.schedule(26, FAILED);
    await job.dismiss({ times: [night(26)] }, { user: 'grace' }).expect(403);
    await job.dismiss({ runs: ['a'] }).expect(400);
    await job.dismiss({ times: ['2026-11-26T03:00:00+01:00'] }).expect(200);
    await job.pass(2 * HOUR);
    expect(await job.summarize()).toBe('NoResult 1');
    expect(listTitles(job.listSent())).not.toContain('Recovered');
    expect((await job.get(`${JOB}/times`)).items.at(-1)).toMatchObject({
      state: 'Dismissed',
      dismissedBy: 'user:default/ada',
    });
    const { body } = await job.dismiss({ times: [night(24)] }).expect(200);
    expect(body.changed).toBe(false);
  });

  it('ends Overdue until the next time', async () => {
    const job = await setUpNights();
    await job.schedule(24, SUCCEEDED);
    await job.passUntil('2026-11-25T03:00:00Z');
    await job.dismiss({ times: [night(25)] }).expect(200);
    expect(await job.summarize()).toBe('NoResult 0');
    await job.pass(DAY);
    expect(await job.summarize()).toBe('Overdue 1');
  });
});

it('keeps a job without a schedule Failing until each failure is repaired or dismissed', async () => {
  const job = await setUpNights({ suspend: true });
  const run = async (name: string, file: string, phase: string) => {
    const spec = { arguments: { parameters: [{ name: 'file', value: file }] } };
    job.putRun(name, { phase, spec, isEvent: true });
    await job.pass();
  };
  for (const file of ['a', 'b', 'c']) await run(file, file, 'Failed');
  await run('again', 'c', 'Succeeded');
  const { state, unrepairedRuns } = await job.getJob('Template');
  expect([state, unrepairedRuns]).toMatchObject([
    'Failing',
    [
      { name: expect.stringMatching(/^b-/) },
      { name: expect.stringMatching(/^a-/) },
    ],
  ]);
  expect((await job.get('/jobs')).items).toHaveLength(1);
  expect(await job.get('/jobs?includeTemplates=true')).toMatchObject({
    problemCount: 1,
    items: [{ kind: 'Template', missingCount: 2 }, { kind: 'CronWorkflow' }],
  });
  await run('once-more', 'a', 'Succeeded');
  const path = '/jobs/embedded/demo/Template/backup';
  await job.dismiss({ runs: [unrepairedRuns[0].name] }, { path }).expect(200);
  expect((await job.getJob('Template')).state).toBe('Healthy');
});

it.each([
  [
    { load: 'Failed', cleanup: 'Succeeded' },
    'Healthy',
    '1 step failed without ending the run: load',
  ],
  [
    { 'load(0:secret)': 'Failed', 'load(1:b)': 'Succeeded' },
    'Healthy',
    '1 step failed without ending the run: load (1 of 2)',
  ],
  [
    { 'load(0:secret)': 'Failed', 'load(1:b)': 'Failed' },
    'Failing',
    'Every item of load failed, although Argo reports a success',
  ],
])('reads a success with the steps %j', async (steps, state, message) => {
  const job = await setUpNights();
  const name = `backup-${Date.parse(night(24)) / 1000}`;
  const nodes = Object.entries(steps).map(([displayName, phase]) => ({
    id: displayName,
    name: `${name}.${displayName}`,
    type: 'Pod',
    boundaryID: name,
    displayName,
    phase,
  }));
  const root = {
    id: name,
    name,
    displayName: name,
    type: 'DAG',
    phase: 'Succeeded',
    children: Object.keys(steps),
  };
  const byId = Object.fromEntries(
    [root, ...nodes].map(each => [each.id, each]),
  );
  await job.schedule(24, { ...SUCCEEDED, status: { nodes: byId } });
  expect(await job.getJob()).toMatchObject({ state, message });
});

describe('the check of all jobs', () => {
  it('reads null times', async () => {
    const job = await setUpNights({ concurrencyPolicy: 'Forbid' });
    const status = { startedAt: null, finishedAt: null };
    job.putRun('postponed', { phase: 'Pending', status });
    job.put({ active: [{ name: 'postponed', uid: 'postponed' }] });
    await job.pass(1, 2 * DAY, 1);
    expect(listTitles(job.listSent())).toEqual(['Overdue']);
  });

  it('goes on beside a job that it cannot read, and counts both', async () => {
    const job = await setUpNights();
    const timezone = { toString: null, valueOf: null };
    job.putCron({ timezone }, {}, { name: 'odd' });
    await job.schedule(24, FAILED);
    expect(listTitles(job.listSent())).toEqual(['Failing']);
    expect((await job.get('/jobs')).items).toMatchObject([
      { name: 'backup', state: 'Failing' },
      { name: 'odd', state: 'NotChecked' },
    ]);
    expect((await job.get('/cron-workflows')).items).toHaveLength(2);
    await job.get('/cron-workflows/embedded/demo/odd');
    expect(job.setStates).toHaveBeenLastCalledWith([
      { namespace: 'demo', state: 'Failing' },
      { namespace: 'demo', state: 'NotChecked' },
    ]);
  });

  it.each([
    [true, []],
    [false, ['user:default/ada']],
  ])(
    "names the owner's members unless it has a Slack channel: %s",
    async (hasChannel, users) => {
      const owner = 'group:default/data';
      const job = await setUpNights({}, { owner });
      const { members } = job.api.services;
      jest.spyOn(members, 'hasSlackChannel').mockResolvedValue(hasChannel);
      jest
        .spyOn(members, 'expandToUsers')
        .mockResolvedValue(new Map([[owner, new Set(['user:default/ada'])]]));
      await job.schedule(24, FAILED);
      expect(job.send.mock.calls).toMatchObject([
        [{ recipients: { entityRef: [owner, ...users] } }],
      ]);
    },
  );
});
