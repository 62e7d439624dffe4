import type { JobTimeList } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ServiceUnavailableError } from '@backstage/errors';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { SCHEDULED_TIME_ANNOTATION } from '../../core/domain/argo/scheduledTime';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import { KubeApiError, translateError } from '../../core/kube/errors';
import { aTemplate } from '../../testUtils';
import { SPEC } from '../jobs/__testUtils__/setUpJobs';
import {
  CRON,
  DAYS,
  OPERATORS,
  setUpBackfills,
} from './__testUtils__/setUpBackfills';

jest.setTimeout(60_000);

const [FIRST = '', SECOND = ''] = DAYS;
const GRACE = 'user:default/grace';
const USES_TEMPLATE = {
  workflowSpec: { workflowTemplateRef: { name: 'deploy' } },
};
const aDeployTemplate = () => ({
  ...aTemplate({ metadata: { name: 'deploy' } }),
  spec: SPEC,
});

it('runs the times oldest first and one at a time, past a failure, and tells its starter once', async () => {
  const workflowMetadata = {
    annotations: { [SCHEDULED_TIME_ANNOTATION]: 'always the same' },
  };
  const test = await setUpBackfills({ workflowMetadata });
  await test.start(DAYS.toReversed()).expect(200);
  expect(test.listStarted()).toEqual([]);
  for (const [index, phase] of (
    ['Succeeded', 'Failed', 'Succeeded'] as const
  ).entries()) {
    await test.advance();
    expect(test.listStarted()).toEqual(DAYS.slice(0, index + 1));
    test.end(phase);
  }
  await test.advance();
  const backfill = await test.read();
  expect(backfill).toMatchObject({
    state: 'Completed',
    canStop: false,
    times: [
      { state: 'Succeeded' },
      { state: 'Failed' },
      { state: 'Succeeded' },
    ],
  });
  expect(test.listNotices()).toEqual([
    `${GRACE} Backfill completed: backup. 3 times: 2 succeeded, 1 failed.`,
  ]);
  await test.pass();
  expect(
    await test.get(`/workloads/embedded/demo/${backfill.times[1]?.run}`),
  ).toMatchObject({ external: { repair: { operation: 'RunNow', by: GRACE } } });
});

it('counts a success as failed if every item of a loop failed', async () => {
  const test = await setUpBackfills();
  await test.start(DAYS.slice(0, 1)).expect(200);
  await test.advance();
  const item = { id: 'a', name: 'run.load(0:eu)', displayName: 'load(0:eu)' };
  test.end('Succeeded', { a: { ...item, type: 'Pod', phase: 'Failed' } });
  await test.advance();
  expect(await test.listStates()).toEqual(['Failed']);
});

it('skips a time that a colleague repairs or dismisses while it waits', async () => {
  const test = await setUpBackfills();
  const [first, repaired, dismissed] = DAYS;
  test.putRun('failed', { phase: 'Failed', scheduledTime: dismissed });
  await test.pass();
  await test.start(DAYS).expect(200);
  await test.advance();
  test.end();
  test.putRun('retry', { scheduledTime: repaired });
  await test.pass();
  await test.advance();
  expect((await test.read()).message).toContain('already has an active run');
  test.putRun('retry', { phase: 'Succeeded', scheduledTime: repaired });
  await test.pass();
  await test.api.services.jobs.dismiss(
    test.store.clusterUid,
    { namespace: 'demo', kind: 'CronWorkflow', name: 'backup' },
    { values: [`${dismissed}`], by: GRACE },
    test.api.clock.now(),
  );
  await test.advance();
  await test.advance();
  expect(test.listStarted()).toEqual([first]);
  expect(test.listNotices()).toEqual([
    expect.stringContaining('1 succeeded, 0 failed, 2 skipped'),
  ]);
});

it('makes a job whole after failed and missed nights, also if its schedule has changed since', async () => {
  const test = await setUpBackfills({ timezone: 'Etc/UTC' });
  await test.pass(1, 24 * 60, 24 * 60, 20, 1);
  const listMissing = async (): Promise<string[]> => {
    const { items }: JobTimeList = await test.get(
      '/jobs/embedded/demo/CronWorkflow/backup/times',
    );
    return items.flatMap(({ time, state }) =>
      ['Missed', 'Failed'].includes(state) ? time : [],
    );
  };
  const nights = ['2026-11-24T02:00:00Z', '2026-11-25T02:00:00Z'];
  const backfill = async (key: string, first: 'Succeeded' | 'Failed') => {
    const times = await listMissing();
    await test.start(times, { key }).expect(200);
    for (const index of times.keys()) {
      await test.advance();
      test.end(index === 0 ? first : 'Succeeded');
      await test.pass(1, 1);
    }
    await test.advance();
  };
  expect(await listMissing()).toEqual(nights);
  await backfill('first-key', 'Failed');
  expect(await listMissing()).toEqual([nights[0]]);
  test.putCron({ schedules: ['0 3 * * *'] });
  await test.pass();
  await backfill('second-key', 'Succeeded');
  expect(await listMissing()).toEqual([]);
  expect(await test.getJob()).not.toHaveProperty('missingCount');
});

it("writes the times with the offset of Argo's own last run", async () => {
  const { store, putCron, start, advance, end, listStarted } =
    await setUpBackfills();
  const lastScheduledTime = '2026-11-22T23:30:00Z';
  const timing = { schedules: ['30 0 * * *'], timezone: 'Europe/Berlin' };
  putCron(timing, { lastScheduledTime });
  store.put({
    kind: 'Workflow',
    metadata: {
      namespace: 'demo',
      uid: 'own',
      name: `backup-${Date.parse(lastScheduledTime) / 1000}`,
      annotations: { [SCHEDULED_TIME_ANNOTATION]: '2026-11-23T00:30:00+01:00' },
    },
    spec: SPEC,
  } as never);
  await start(['2026-10-01T22:30:00Z']).expect(200);
  await advance();
  end();
  await advance();
  // Argo's own run is gone by the time of the next backfill.
  putCron(timing, { lastScheduledTime: '2026-11-21T23:30:00Z' });
  await start(['2026-11-01T23:30:00Z'], { key: 'second-key' }).expect(200);
  await advance();
  expect(listStarted()).toEqual([
    '2026-10-02T00:30:00+02:00',
    '2026-11-02T00:30:00+01:00',
  ]);
});

describe('a request', () => {
  it('is refused for times that the schedule never had', async () => {
    const { start, read } = await setUpBackfills();
    const nights = Array.from({ length: 101 }, (_, day) =>
      new Date(Date.parse(FIRST) - day * 86_400_000).toISOString(),
    );
    for (const [times, reason] of [
      [['2026-11-24T02:00:00Z'], 'is in the future'],
      [['2026-11-18T03:00:00Z'], "isn't a time of"],
      [['2026-11-18T02:00:00.500Z'], "isn't a time of"],
      [[FIRST, '2026-11-18T03:00:00+01:00'], 'is listed twice'],
      [[], 'fewer than 1'],
      [nights, 'more than 100'],
    ] as const)
      expect((await start([...times]).expect(400)).text).toContain(reason);
    expect(await read()).toBeUndefined();
    await start(nights.slice(1)).expect(200);
  });

  it('starts one backfill for each key, and one at a time for each CronWorkflow', async () => {
    const { start, stop } = await setUpBackfills();
    const [first, again] = await Promise.all([start(), start()]);
    expect([first.status, again.body.id]).toEqual([200, first.body.id]);
    expect((await start([FIRST]).expect(409)).text).toContain('other times');
    expect((await start(DAYS, { user: 'linus' }).expect(409)).text).toContain(
      'already has an active backfill',
    );
    await stop(first.body.id).expect(200);
    expect((await start()).body.state).toBe('Stopped');
    expect((await start(DAYS, { user: 'linus' })).body.state).toBe('Running');
  });

  it('needs an operator with the permission, who is in the catalog', async () => {
    const { api, connect, start, read } = await setUpBackfills();
    await start(DAYS, { user: 'ada' }).expect(403);
    connect({ operators: [GRACE, 'user:default/guest'] });
    expect((await start(DAYS, { user: 'guest' }).expect(403)).text).toContain(
      "The catalog doesn't have",
    );
    api.decisions['agentworkload.create'] = { result: AuthorizeResult.DENY };
    await start().expect(403);
    expect(await read()).toBeUndefined();
  });
});

describe('no time starts twice', () => {
  it('if Argo deletes the Workflow, whose result its workload still has', async () => {
    const test = await setUpBackfills();
    await test.start();
    await test.advance();
    test.end('Failed');
    await test.pass(1, 1);
    test.store.remove('Workflow', test.getLast().metadata);
    await test.advance();
    expect(test.listStarted()).toEqual([FIRST, SECOND]);
    expect(await test.listStates()).toEqual([
      'Failed',
      'Running',
      'NotStarted',
    ]);
  });

  it('if two leaders overlap', async () => {
    const test = await setUpBackfills();
    await test.start();
    await Promise.all([test.advance(), test.advance()]);
    await test.advance();
    expect(test.listStarted()).toEqual([FIRST]);
    expect(await test.listStates()).toEqual([
      'Running',
      'NotStarted',
      'NotStarted',
    ]);
  });

  it.each([
    ['still exists', 'Running', [FIRST]],
    ['is gone', 'Unknown', [FIRST, SECOND]],
  ])(
    'if the answer to the write is lost, and the Workflow %s',
    async (_, state, started) => {
      const test = await setUpBackfills();
      const create = test.createWorkflow.getMockImplementation();
      test.createWorkflow.mockImplementationOnce(async manifest => {
        await create?.(manifest);
        throw new ServiceUnavailableError('No answer');
      });
      await test.start();
      await test.advance(1);
      await test.api.clock.jump(10 * 60_000);
      if (state === 'Unknown')
        test.store.remove('Workflow', test.getLast().metadata);
      await test.advance();
      expect(test.listStarted()).toEqual(started);
      expect((await test.listStates())[0]).toBe(state);
    },
  );

  it('after a restore of the database', async () => {
    const test = await setUpBackfills();
    await test.start();
    await test.services.execution.restores.record('embedded', async () => true);
    await test.api.db('restore_markers').update({ sequence: 0, token: 'old' });
    await test.advance();
    expect(test.listStarted()).toEqual([]);
    expect(await test.read()).toMatchObject({
      state: 'Aborted',
      message: expect.stringContaining('restored from a backup'),
    });
  });
});

describe('Stop', () => {
  it('leaves the active run, and ends the backfill with it', async () => {
    const test = await setUpBackfills();
    const { id } = (await test.start()).body;
    await test.advance();
    expect((await test.read('ada')).canStop).toBe(false);
    await test.stop(id, 'ada').expect(403);
    expect((await test.stop(id, 'linus')).body.changed).toBe(true);
    expect((await test.stop(id)).body.changed).toBe(false);
    await test.advance();
    expect((await test.read()).state).toBe('Stopping');
    expect(test.store.externalWorkflows.list()).toEqual([test.getLast()]);
    test.end();
    await test.advance();
    expect(test.listStarted()).toEqual([FIRST]);
    expect(test.listNotices()).toEqual([
      `${GRACE} Backfill stopped: backup. 3 times: 1 succeeded, 0 failed, 2 not started. Stopped by linus.`,
    ]);
  });

  it('wins against a leader that is about to start a time', async () => {
    const test = await setUpBackfills();
    const { id } = (await test.start()).body;
    test.services.lookUpCreator = async ref => {
      await test.stop(id).expect(200);
      return { ref };
    };
    await test.advance();
    expect([test.listStarted(), (await test.read()).state]).toEqual([
      [],
      'Stopped',
    ]);
  });
});

describe('it waits', () => {
  it.each(['Forbid', 'Replace'])(
    'for an active run under %s',
    async concurrencyPolicy => {
      const test = await setUpBackfills({ concurrencyPolicy });
      test.putRun('tonight');
      const readRefusals = async (user: string) =>
        (await test.call(user, 'get', CRON)).body.refusals;
      expect((await readRefusals('grace')).allowsBackfill).toBe(true);
      expect((await readRefusals('ada')).allowsBackfill).toBeUndefined();
      await test.start().expect(200);
      await test.advance();
      expect(test.listStarted()).toEqual([]);
      expect((await test.read()).message).toContain('waits for tonight');
      test.putRun('tonight', { phase: 'Succeeded' });
      await test.advance();
      test.end();
      await test.advance();
      expect(test.listStarted()).toEqual([FIRST, SECOND]);
      expect((await test.read()).message).toBeUndefined();
    },
  );

  it.each(['catalog', 'API server'])('while the %s is down', async which => {
    const test = await setUpBackfills();
    await test.start();
    const down = new ServiceUnavailableError('No answer');
    const create = test.createWorkflow.getMockImplementation();
    const read = jest.spyOn(test.api.catalog, 'getEntitiesByRefs');
    (which === 'catalog' ? read : test.createWorkflow).mockRejectedValue(down);
    for (let polls = 0; polls < 10; polls += 1) {
      await test.advance(1);
      await test.api.clock.jump(10_000);
    }
    expect(await test.read()).toMatchObject({
      state: 'Running',
      message: expect.stringContaining('will retry'),
    });
    read.mockRestore();
    test.createWorkflow.mockReset().mockImplementation(create);
    await test.advance();
    expect(test.listStarted()).toEqual([FIRST]);
  });
});

describe('it ends before the next time', () => {
  async function setUpSecondTime() {
    const test = await setUpBackfills(USES_TEMPLATE);
    test.store.put(aDeployTemplate());
    await test.start().expect(200);
    await test.advance();
    test.end();
    return {
      ...test,
      async readEnd() {
        await test.advance();
        return [test.listStarted(), test.listNotices()];
      },
    };
  }
  const abortedWith = (reason: string) => [
    [FIRST],
    [expect.stringMatching(`Backfill aborted.*2 not started.*${reason}`)],
  ];
  const rule = {
    name: 'production',
    beforeStart: true,
    match: { template: ['deploy'], parameters: {} },
    approvers: ['group:default/risk'],
    requiredApprovals: 1,
  };
  const launchers = ['user:default/ada'];

  it.each<[string, Partial<Connection>]>([
    ['Only the operators', { operators: launchers }],
    ['no longer connected with operators', { operators: undefined }],
    ['rule production applies', { approvalRules: [rule] }],
    [
      'user:default/ada',
      { templates: [{ name: 'deploy', parameters: [], launchers }] },
    ],
  ])('if the connection refuses it: %s', async (reason, changes) => {
    const { connect, readEnd } = await setUpSecondTime();
    connect({ ...OPERATORS, ...changes });
    expect(await readEnd()).toEqual(abortedWith(reason));
  });

  it('if its starter has left the catalog', async () => {
    const { api, readEnd } = await setUpSecondTime();
    jest
      .spyOn(api.catalog, 'getEntitiesByRefs')
      .mockResolvedValue({ items: [] });
    expect(await readEnd()).toEqual(abortedWith("The catalog doesn't have"));
  });

  it('if the CronWorkflow was created anew', async () => {
    const { store, readEnd, read } = await setUpSecondTime();
    const [cron] = store.cronWorkflows.list();
    store.put({
      ...cron,
      metadata: { ...cron?.metadata, uid: 'new' },
    } as never);
    expect(await readEnd()).toEqual(abortedWith('was deleted'));
    expect(await read()).toBeUndefined();
  });

  it("if the API server refuses the Workflow, and doesn't repeat its reason", async () => {
    const { createWorkflow, readEnd, read } = await setUpSecondTime();
    const status = { message: 'denied: password=hunter2' };
    createWorkflow.mockRejectedValue(
      translateError(new KubeApiError({ statusCode: 403, status }), 'creating'),
    );
    expect(await readEnd()).toEqual(abortedWith('Kubernetes API refused'));
    expect(JSON.stringify(await read())).not.toContain('hunter2');
  });

  it.each([false, true])(
    'under an emergency stop (released: %s)',
    async isReleased => {
      const { api, now, readEnd, start } = await setUpSecondTime();
      await api.clock.jump(5_000);
      await api.services.stops.save({
        id: 'stop',
        scope: {},
        reason: 'Bad data',
        by: 'user:default/ada',
        at: now(),
        ...(isReleased && { releasedAt: now(), releasedBy: GRACE }),
      });
      expect(await readEnd()).toEqual(abortedWith('Bad data'));
      await start(DAYS, { key: 'second-key' }).expect(isReleased ? 200 : 409);
    },
  );
});

describe('the preview', () => {
  it('names the next time and the stopStrategy', async () => {
    const { putCron, get } = await setUpBackfills();
    const spec = {
      concurrencyPolicy: 'Forbid',
      timezone: 'Europe/Berlin',
      stopStrategy: { expression: 'cronworkflow.failed >= 3' },
    };
    putCron(spec, { failed: 2 });
    expect(await get(`${CRON}/run-preview`)).toEqual({
      concurrencyPolicy: 'Forbid',
      timeZone: 'Europe/Berlin',
      nextRun: '2026-11-24T01:00:00Z',
      usesScheduledTime: false,
      warnings: [
        expect.stringMatching(/failed >= 3.*0 succeeded and 2 failed/),
      ],
    });
    putCron(spec, { phase: 'Stopped' });
    expect(await get(`${CRON}/run-preview`)).toMatchObject({
      isPaused: true,
      warnings: [],
    });
  });

  it('looks for the scheduled time in the templates, and says nothing if it lacks one', async () => {
    const { store, get } = await setUpBackfills(USES_TEMPLATE);
    const uses = async () =>
      (await get(`${CRON}/run-preview`)).usesScheduledTime;
    expect(await uses()).toBeUndefined();
    store.put(aDeployTemplate());
    expect(await uses()).toBe(false);
    const parameters = [{ name: 'day', value: '{{workflow.scheduledTime}}' }];
    store.put({
      ...aDeployTemplate(),
      spec: { ...SPEC, arguments: { parameters } },
    });
    expect(await uses()).toBe(true);
  });
});
