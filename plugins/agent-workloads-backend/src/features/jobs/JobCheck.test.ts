import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  anEnvironment,
  aSchedule,
  aTemplate,
  aWorkload,
} from '../../testUtils';
import { setUpJobs as setUp, SPEC } from './__testUtils__/setUpJobs';

jest.setTimeout(60_000);

const TERMINATED = { phase: 'Failed', shutdown: 'Terminate' };
const TEN_MINUTES = { schedules: ['*/10 * * * *'] };

it('names the deleted template of a run that Argo could not start', async () => {
  const { putRun, pass, listSent } = await setUp();
  await pass();
  putRun('a', {
    phase: 'Failed',
    message: 'workflowtemplates.argoproj.io "dump" not found',
  });
  await pass();
  expect(listSent()).toEqual([
    expect.stringContaining("The WorkflowTemplate dump doesn't exist"),
  ]);
});

describe('a blocked run', () => {
  const UNSCHEDULABLE =
    'Unschedulable: 0/3 nodes are available: 3 Insufficient cpu.';
  const LOCKED = 'Waiting for demo/Mutex/db lock. Lock status: 0/1';

  it.each([
    [{ waits: 'CreateContainerConfigError: secret "db" not found' }],
    [
      {
        phase: 'Pending',
        message: 'Waiting for a PVC to be created. exceeded quota: storage',
      },
    ],
  ])(
    'is reported after 15 minutes, and so is its recovery: %j',
    async blocked => {
      const { putRun, pass, listSent } = await setUp();
      putRun('a', blocked);
      await pass();
      await pass(14);
      expect(listSent()).toEqual([]);
      await pass();
      await pass(60);
      putRun('a', { phase: 'Succeeded' });
      await pass();
      expect(listSent()).toEqual([
        expect.stringMatching(
          /^Failing: backup in demo. A run has been blocked for 15 minutes/,
        ),
        'Recovered: backup in demo. Its last run succeeded.',
      ]);
    },
  );

  it("doesn't count the time behind a lock, or an earlier wait", async () => {
    const { putRun, pass, listSent } = await setUp();
    for (const waits of [
      UNSCHEDULABLE,
      LOCKED,
      LOCKED,
      LOCKED,
      UNSCHEDULABLE,
    ]) {
      putRun('a', { waits });
      await pass(0);
      await pass(10);
    }
    expect(listSent()).toEqual([]);
    await pass(5);
    expect(listSent()).toHaveLength(1);
  });

  it("doesn't undo the recovery by later runs", async () => {
    const { putRun, pass, listSent } = await setUp();
    putRun('a', { waits: UNSCHEDULABLE });
    await pass();
    await pass(15);
    await pass();
    putRun('b', { phase: 'Succeeded' });
    for (let hour = 0; hour < 3; hour++) await pass(60);
    expect(listSent().map(text => text.split(':')[0])).toEqual([
      'Failing',
      'Recovered',
    ]);
  });
});

it.each([
  ['Replace', ['Two runs in a row were replaced']],
  ['Allow', ['Two runs in a row were stopped']],
  ['unreadable', ['Two runs in a row were stopped']],
])(
  'reports two terminated runs in a row if the policy is %s',
  async (concurrencyPolicy, expected) => {
    const { api, putCron, putRun, pass, listSent } = await setUp();
    if (concurrencyPolicy === 'unreadable')
      api.store.cronWorkflows.unlisted.set('demo', 'forbidden');
    else putCron({ concurrencyPolicy });
    for (const [name, end] of [
      ['a', TERMINATED],
      ['b', { phase: 'Succeeded' }],
      ['c', TERMINATED],
      ['d', TERMINATED],
    ] as const) {
      expect(listSent()).toEqual([]);
      putRun(name, end);
      await pass();
    }
    expect(listSent()).toEqual(
      expected.map(text => expect.stringContaining(text)),
    );
  },
);

it.each([
  [{}, 1],
  [{ suspend: true }, 0],
  [{ when: '{{= cronworkflow.failed == 0 }}' }, 0],
  [{ concurrencyPolicy: 'Allow' }, 0],
])(
  'reports the second time that Forbid skips, with %j',
  async (spec, count) => {
    const { api, putCron, putRun, pass, listSent, now } = await setUp();
    await pass(10 - (api.clock.now().getUTCMinutes() % 10));
    putRun('a');
    putCron(
      { ...TEN_MINUTES, concurrencyPolicy: 'Forbid', ...spec },
      { active: [{ name: 'a', uid: 'a' }], lastScheduledTime: now() },
    );
    await pass(18);
    await pass();
    expect(listSent()).toEqual([]);
    await pass();
    await pass();
    expect(listSent()).toEqual(
      Array(count).fill(
        expect.stringContaining(
          'skipped at least two scheduled times, because its run a is still active',
        ),
      ),
    );
  },
);

describe("a CronWorkflow that Argo can't submit", () => {
  const refused = {
    conditions: [
      { type: 'SubmissionError', status: 'True', message: 'token=hunter2' },
    ],
  };

  it("is reported once, without Argo's text, and recovers only with a later run", async () => {
    const { putCron, putRun, pass, listSent, send, restart } = await setUp();
    putCron({}, refused);
    await pass();
    await pass();
    expect(send.mock.calls).toMatchObject([
      [
        {
          payload: {
            link: '/agent-workloads/cron-workflows/embedded/demo/backup',
          },
        },
      ],
    ]);
    putRun('started-before', { phase: 'Succeeded' });
    restart();
    for (let hour = 0; hour < 3; hour++) await pass(60);
    putCron({});
    putRun('next', { phase: 'Succeeded' });
    await pass();
    expect(listSent()).toEqual([
      "Can’t start: backup in demo. Argo can't submit it. Open it for Argo's error.",
      'Recovered: backup in demo. Its last run succeeded.',
    ]);
  });

  const calls = (name: string, clusterScope = false) => ({
    entrypoint: 'main',
    templates: [
      {
        name: 'main',
        steps: [
          [
            {
              name: 'a',
              templateRef: { name, template: 'main', clusterScope },
            },
          ],
        ],
      },
      {
        name: 'unused',
        steps: [
          [{ name: 'a', templateRef: { name: 'retired', template: 'main' } }],
        ],
      },
    ],
  });

  it.each([
    ['its template is missing', { workflowTemplateRef: { name: 'gone' } }, 1],
    [
      'a template that it calls through another is missing',
      { workflowTemplateRef: { name: 'wrapper' } },
      1,
    ],
    ['only an unused step calls a missing one', calls('present'), 0],
    ['a parameter names the template', calls('{{workflow.parameters.job}}'), 0],
    ["the backend can't read cluster templates", calls('gone', true), 0],
    [
      'its spec is malformed',
      { entrypoint: 'main', templates: { main: {} } },
      0,
    ],
  ])(
    'is noticed without an error from Argo, or not, if %s',
    async (_, workflowSpec, count) => {
      const { api, putCron, pass, listSent } = await setUp();
      for (const [name, spec] of Object.entries({
        wrapper: calls('gone'),
        present: SPEC,
      }))
        api.store.put({ ...aTemplate({ metadata: { name } }), spec });
      api.store.clusterTemplates.problem = 'forbidden';
      putCron({ workflowSpec });
      await pass();
      expect(listSent()).toEqual([]);
      await pass();
      expect(listSent()).toEqual(
        Array(count).fill(
          expect.stringContaining("The WorkflowTemplate gone doesn't exist"),
        ),
      );
    },
  );

  it.each([
    ['has ignored its first scheduled time', {}, 1],
    ["time zone doesn't exist", { timezone: 'Europe/Berln' }, 2],
    ['the hour takes 0 to 23', { schedules: ['0 24 * * *'] }, 2],
  ])('is noticed if Argo only logs it: %s', async (text, spec, generation) => {
    const { putCron, pass, listSent } = await setUp();
    putCron({ ...TEN_MINUTES, ...spec }, {}, { generation });
    await pass(11);
    await pass();
    expect(listSent()).toEqual([expect.stringContaining(text)]);
  });

  it('is left out by excludedRuns', async () => {
    const { putCron, pass, listSent } = await setUp({
      excludedRuns: ['back*'],
    });
    putCron({}, refused);
    await pass();
    await pass();
    expect(listSent()).toEqual([]);
  });
});

it.each([
  ['an environment', null, 'group:default/shop'],
  [
    'a connection without showAllRuns',
    {
      showAllRuns: false,
      owner: 'group:default/data',
      templates: [{ name: '*', parameters: ['*'] }],
    },
    'group:default/data',
  ],
])(
  'tells the owner of %s when a schedule from Git fails and recovers',
  async (_, settings, owner) => {
    const { api, pass, send, now } = await setUp(settings);
    const { store } = api;
    const environment = anEnvironment();
    const annotations = { 'agent-workloads.io/owner': 'group:default/shop' };
    store.put({
      ...environment,
      metadata: { ...environment.metadata, annotations },
    });
    store.put({ ...aTemplate(), ...(settings && { spec: SPEC }) });
    const { metadata, spec: full } = aWorkload();
    const { owner: _owner, targetUrls, ...ownerless } = full;
    const spec = { ...ownerless, ...(settings ? { owner } : { targetUrls }) };
    store.schedules.put(
      aSchedule({
        spec: { schedule: '0 0 1 1 *', workloadTemplate: { spec } },
      }),
    );
    for (const [name, phase] of [
      ['nightly-1', 'Failed'],
      ['nightly-2', 'Failed'],
      ['nightly-3', 'Succeeded'],
    ]) {
      await store.createWorkload(
        {
          metadata: {
            namespace: metadata.namespace,
            name,
            labels: { [LABELS.schedule]: 'nightly' },
          },
          spec,
        } as never,
        { dryRun: false },
      );
      await pass(60);
      await pass();
      const workflow = store.workflows.get({
        namespace: 'demo',
        name: `${name}-1`,
      });
      store.put({
        ...workflow,
        status: { phase, startedAt: now(), finishedAt: now() },
      } as never);
      await pass();
    }
    expect(
      send.mock.calls.map(([{ recipients, payload }]) => [
        recipients.entityRef,
        payload.title,
      ]),
    ).toEqual([
      [[owner], 'Failing: nightly in demo'],
      [[owner], 'Recovered: nightly in demo'],
    ]);
  },
);

it.each([
  [
    {
      workloadTemplate: {
        spec: {
          objective: 'Back up',
          orchestration: { workflowTemplateRef: { name: 'gone' } },
        },
      },
    },
  ],
  [
    {
      schedule: '0 25 * * *',
      workloadTemplate: { spec: { objective: 'Back up' } },
    },
  ],
])(
  "tells the environment's owner once that a schedule from Git can't launch: %j",
  async spec => {
    const { api, pass, send } = await setUp(null);
    const { store } = api;
    const environment = anEnvironment();
    const annotations = { 'agent-workloads.io/owner': 'group:default/shop' };
    store.put({
      ...environment,
      metadata: { ...environment.metadata, annotations },
    });
    store.schedules.put(aSchedule({ spec: spec as never }));
    await pass(1, 1, 1);
    expect(send.mock.calls).toMatchObject([
      [{ recipients: { entityRef: ['group:default/shop'] } }],
    ]);
  },
);

it('makes no call to Kubernetes and one statement in an idle minute, with 2,000 CronWorkflows', async () => {
  const { api, putCron, pass, now } = await setUp();
  const putAll = () => {
    for (let index = 0; index < 2_000; index++)
      putCron(
        TEN_MINUTES,
        { lastScheduledTime: now() },
        { name: `job-${index}` },
      );
  };
  putAll();
  await pass(10);
  putAll();
  const statements: string[] = [];
  api.services.db.on('query', ({ sql }) => statements.push(sql));
  const calls = Object.getOwnPropertyNames(Object.getPrototypeOf(api.store))
    .filter(name => /^(read|list|create|replace|patch|delete)/.test(name))
    .map(name => jest.spyOn(api.store, name as 'readWorkflow'));
  await pass();
  expect(statements).toEqual([expect.stringMatching(/ select .* from `jobs`/)]);
  expect(calls.length).toBeGreaterThan(5);
  expect(calls.flatMap(spy => spy.mock.calls)).toEqual([]);
});
