import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import type { Workflow } from '../../../core/domain/argo/types';
import type { Connection } from '../../../core/domain/pipeline/connected/Connection';
import { aTemplate } from '../../../testUtils';
import { setUpJobs, SPEC } from '../../jobs/__testUtils__/setUpJobs';
import { aFailedJob } from '../__testUtils__/aFailedJob';

jest.setTimeout(60_000);

const ARGO = 'workflows.argoproj.io';
const RISK = 'group:default/risk';
const CRON = '/cron-workflows/embedded/demo/backup';
const PRODUCTION = {
  name: 'production',
  beforeStart: true,
  match: { template: ['deploy'], parameters: { env: ['production'] } },
  approvers: [RISK],
  requiredApprovals: 1,
};
const callsDeploy = (name = 'deploy') => ({
  entrypoint: 'main',
  templates: [
    {
      name: 'main',
      steps: [[{ name: 'a', templateRef: { name, template: 'main' } }]],
    },
  ],
});
const withEnv = (value: string) => ({
  arguments: { parameters: [{ name: 'env', value }] },
});

/** Grace and Linus are operators, and Ada isn't. */
async function setUp(settings: Partial<Connection> = {}) {
  const jobs = await setUpJobs({
    operators: [RISK],
    approvers: [RISK],
    templates: [],
    ...settings,
  });
  const { api, pass, now } = jobs;
  const { store } = api;
  store.put({
    ...aTemplate({ metadata: { name: 'deploy' } }),
    spec: { ...SPEC, ...withEnv('production') },
  });
  await pass();
  const call = (user: string, method: 'get' | 'post', path: string) =>
    request(api.server)
      [method](`/api/agent-workloads${path}`)
      .set(
        'Authorization',
        mockCredentials.user.header(`user:default/${user}`),
      );
  const listWorkflows = () => store.externalWorkflows.list();
  return {
    ...jobs,
    store,
    call,
    listWorkflows,
    runNow: (user = 'grace', key = 'first-key') =>
      call(user, 'post', `${CRON}/runs`).set('Idempotency-Key', key).send(),
    /** Adds a failed run of the CronWorkflow with its own steps, and returns the path of its workload. */
    async fail(metadata: object = {}, tasks = {}) {
      const { workflow } = aFailedJob({
        build: { phase: 'Succeeded' },
        push: { phase: 'Failed', depends: 'build' },
        ...tasks,
      });
      const { storedWorkflowTemplateSpec: spec, ...status } =
        workflow.status ?? {};
      const startedAt = now();
      await api.clock.jump(5_000);
      store.put({
        ...workflow,
        metadata: {
          ...workflow.metadata,
          creationTimestamp: startedAt,
          labels: {
            [`${ARGO}/cron-workflow`]: 'backup',
            [`${ARGO}/completed`]: 'true',
          },
          ...metadata,
        },
        spec,
        status: { ...status, startedAt, finishedAt: now() },
      } as Workflow);
      await pass(1, 1);
      const [workload] = store.workloads.list();
      return `/workloads/embedded/demo/${workload?.metadata.name}`;
    },
  };
}

const AGAIN = { attempt: 1, specDigest: '' };

describe('Run now', () => {
  it("creates Argo's Workflow once for each key, says who did it, and counts as a recovery", async () => {
    const {
      putCron,
      putRun,
      pass,
      runNow,
      listWorkflows,
      store,
      get,
      getJob,
      now,
    } = await setUp();
    const workflowMetadata = {
      labels: { team: 'data', 'agent-workloads.io/workload-uid': 'x' },
      annotations: { 'agent-workloads.io/terms': '{}' },
      finalizers: ['agent-workloads.io/archive'],
    };
    putCron({ workflowMetadata });
    putRun('failed', { phase: 'Failed' });
    await pass();
    const answers = await Promise.all([runNow(), runNow()]);
    expect(answers.map(({ body }) => body.changed).sort()).toEqual([
      false,
      true,
    ]);
    const [workflow, ...others] = listWorkflows().filter(
      ({ status }) => !status,
    );
    expect([workflow?.spec, others]).toEqual([SPEC, []]);
    expect(workflow?.metadata).toMatchObject({
      name: expect.stringMatching(/^backup-\w{8}$/),
      ownerReferences: [
        { kind: 'CronWorkflow', name: 'backup', controller: true },
      ],
      labels: {
        team: 'data',
        [`${ARGO}/cron-workflow`]: 'backup',
        [`${ARGO}/creator`]: 'user-default-grace',
      },
    });
    expect(JSON.stringify(workflow)).not.toContain('agent-workloads.io');
    expect(
      await get(`/workloads/embedded/demo/${answers[0].body.workload}`),
    ).toMatchObject({
      external: { repair: { operation: 'RunNow', by: 'user:default/grace' } },
    });

    const status = { phase: 'Succeeded', startedAt: now(), finishedAt: now() };
    await pass();
    store.put({
      ...workflow,
      status: { ...status, finishedAt: now() },
    } as Workflow);
    await pass(1, 1);
    expect((await getJob()).state).toBe('Healthy');
    store.remove('Workflow', {
      namespace: 'demo',
      name: workflow?.metadata.name ?? '',
    });
    expect((await runNow()).body.changed).toBe(false);
  });

  it('needs the key operators, a place among them, and the permission', async () => {
    const { api, connect, putCron, runNow, call, listWorkflows } =
      await setUp();
    putCron({});
    expect((await runNow('ada').expect(403)).text).toContain(
      `Only the operators of demo`,
    );
    expect((await call('ada', 'get', CRON)).body.refusals.run).toContain(
      'Only the operators',
    );
    expect((await call('grace', 'get', CRON)).body.refusals).toEqual({});
    const isOperator = async (user: string) =>
      (await call(user, 'get', '/jobs')).body.items[0].isOperator;
    expect([await isOperator('grace'), await isOperator('ada')]).toEqual([
      true,
      undefined,
    ]);
    connect({});
    await runNow().expect(409);
    expect((await call('grace', 'get', CRON)).body).not.toHaveProperty(
      'refusals',
    );
    connect({ operators: [RISK] });
    api.decisions['agentworkload.create'] = { result: AuthorizeResult.DENY };
    await runNow('linus').expect(403);
    expect(listWorkflows()).toEqual([]);
  });

  const ref = { workflowTemplateRef: { name: 'deploy' } };
  const onlyAda = {
    templates: [
      { name: 'deploy', parameters: [], launchers: ['user:default/ada'] },
    ],
  };
  const withRule = { approvalRules: [PRODUCTION] };

  it.each([
    [
      "a rule matches the template's default",
      withRule,
      ref,
      'rule production applies',
    ],
    [
      'the CronWorkflow sets a harmless value',
      withRule,
      { ...ref, ...withEnv('staging') },
      undefined,
    ],
    [
      'its value comes from a ConfigMap',
      withRule,
      {
        ...ref,
        arguments: {
          parameters: [{ name: 'env', valueFrom: { configMapKeyRef: {} } }],
        },
      },
      'may apply',
    ],
    [
      "its own steps can't call the rule's template",
      withRule,
      { ...SPEC, ...withEnv('production') },
      undefined,
    ],
    [
      "one of its own steps calls the rule's template",
      withRule,
      callsDeploy(),
      'a step after the gate calls deploy',
    ],
    [
      "its exit hook calls the rule's template",
      withRule,
      {
        ...SPEC,
        hooks: { exit: { templateRef: { name: 'deploy', template: 'main' } } },
      },
      'rule production may apply',
    ],
    [
      "one of its own steps may call the rule's template",
      withRule,
      callsDeploy('{{workflow.parameters.job}}'),
      'chosen at run time',
    ],
    [
      'launchers exclude the user',
      onlyAda,
      ref,
      'Only user:default/ada can launch deploy',
    ],
    [
      'a step calls such a template',
      onlyAda,
      callsDeploy(),
      'Only user:default/ada can launch deploy',
    ],
    [
      'its exit hook does',
      onlyAda,
      {
        ...SPEC,
        hooks: { exit: { templateRef: { name: 'deploy', template: 'main' } } },
      },
      'Only user:default/ada',
    ],
    [
      'a step may call it',
      onlyAda,
      callsDeploy('{{workflow.parameters.job}}'),
      'at run time',
    ],
    [
      "a step's template can't be read",
      onlyAda,
      callsDeploy('other'),
      "other doesn't exist",
    ],
    [
      'a step creates a Workflow of a template',
      onlyAda,
      {
        entrypoint: 'main',
        templates: [
          {
            name: 'main',
            resource: {
              manifest: 'spec: { workflowTemplateRef: { name: deploy } }',
            },
          },
        ],
      },
      'may create a Workflow',
    ],
    ['it calls no restricted template', onlyAda, SPEC, undefined],
    [
      'its spec is malformed',
      withRule,
      { entrypoint: 'main', templates: { main: {} } },
      "can't read its steps",
    ],
    [
      'its runs are excluded',
      { excludedRuns: ['back*'] },
      SPEC,
      'excludedRuns',
    ],
  ])('if %s', async (_, settings, workflowSpec, refusal) => {
    const { putCron, runNow, listWorkflows } = await setUp(settings);
    putCron({ workflowSpec });
    const { status, body } = await runNow();
    expect([status, listWorkflows().length]).toEqual(
      refusal ? [409, 0] : [200, 1],
    );
    expect((body.error ?? body).message).toContain(
      refusal ?? 'starts in a moment',
    );
  });

  it('starts exactly one of two simultaneous runs under Forbid', async () => {
    const { putCron, runNow, listWorkflows } = await setUp();
    putCron({ concurrencyPolicy: 'Forbid' });
    await Promise.all([runNow('grace'), runNow('linus')]);
    expect(listWorkflows()).toHaveLength(1);
  });

  it('is kept out under Forbid neither by a run that has ended nor by a refused request', async () => {
    const { putCron, runNow, listWorkflows, store, now, call } = await setUp();
    putCron({ concurrencyPolicy: 'Forbid' });
    const { body } = await runNow().expect(200);
    expect((await call('linus', 'get', CRON)).body.refusals.activeRun).toBe(
      body.workload,
    );
    const release = store.externalWorkflows.hold();
    const [first] = listWorkflows();
    store.externalWorkflows.receive(first as Workflow, true);
    await runNow('linus').expect(409);
    release();
    store.put({
      ...first,
      status: { phase: 'Failed', finishedAt: now() },
    } as Workflow);
    await runNow('linus', 'second-key').expect(200);
  });
});

describe('Run again', () => {
  it("creates Argo's Workflow once, and bars the authors of the failed run", async () => {
    const { fail, call, listWorkflows, store } = await setUp();
    const path = await fail({
      labels: {
        team: 'data',
        [`${ARGO}/completed`]: 'true',
        [`${ARGO}/creator-preferred-username`]: 'linus',
      },
      annotations: { note: 'kept', 'agent-workloads.io/terms': '{}' },
    });
    expect(
      (await call('grace', 'get', `${path}/run-again`)).body,
    ).toMatchObject({ steps: 'Own' });
    const runAgain = () =>
      call('grace', 'post', `${path}/run-again`).send(AGAIN).expect(200);
    const { body } = await runAgain();
    expect((await runAgain()).body).toMatchObject({
      changed: false,
      workload: body.workload,
    });
    const [failed, created, ...others] = listWorkflows();
    expect([created?.spec, created?.status, others]).toEqual([
      failed?.spec,
      undefined,
      [],
    ]);
    expect([created?.metadata.labels, created?.metadata.annotations]).toEqual([
      {
        team: 'data',
        [`${ARGO}/resubmitted-from-workflow`]: 'run',
        [`${ARGO}/creator`]: 'user-default-grace',
        [`${ARGO}/creator-preferred-username`]: 'grace',
      },
      { note: 'kept' },
    ]);
    const { annotations } =
      store.workloads.get({ namespace: 'demo', name: body.workload })
        ?.metadata ?? {};
    expect(annotations).toEqual({
      'agent-workloads.io/authors': 'user:default/grace,user:default/linus',
    });
  });

  it('names the operator whose request wrote the Workflow', async () => {
    const { fail, call, store, get } = await setUp();
    const path = `${await fail()}/run-again`;
    jest
      .spyOn(store, 'createWorkflow')
      .mockRejectedValueOnce(new Error('Down'));
    await call('grace', 'post', path).send(AGAIN).expect(500);
    const { body } = await call('linus', 'post', path).send(AGAIN).expect(200);
    expect(
      await get(`/workloads/embedded/demo/${body.workload}`),
    ).toMatchObject({ external: { repair: { by: 'user:default/linus' } } });
  });

  it('works after the workload has left the cluster, but not for a new owner or without the Workflow', async () => {
    const { fail, call, store, connect } = await setUp();
    const path = await fail();
    for (const { metadata } of store.workloads.list())
      await store.deleteWorkload(metadata, metadata.uid);
    const readRefusals = async () =>
      (await call('grace', 'get', path)).body.controls.refusals;
    expect(Object.keys(await readRefusals())).toEqual(['stop', 'delete']);
    await call('grace', 'get', `${path}/run-again`).expect(200);
    await call('grace', 'post', `${path}/run-again`).send(AGAIN).expect(200);
    const post = () =>
      call('linus', 'post', `${path}/run-again`)
        .set('Idempotency-Key', 'other-key')
        .send(AGAIN)
        .expect(409);
    connect({ operators: [RISK], owner: 'group:default/new' });
    expect((await post()).text).toContain(
      'from before its namespace belonged to',
    );
    connect({ operators: [RISK] });
    store.remove('Workflow', { namespace: 'demo', name: 'run' });
    expect((await post()).text).toContain('has been deleted');
    expect((await readRefusals()).retry).toContain('has been deleted');
  });
});

describe('Retry', () => {
  it('resets the Workflow once, without a seal or a suspension', async () => {
    const { fail, call, listWorkflows, pass, get } = await setUp();
    const path = await fail();
    expect((await call('grace', 'get', `${path}/retry`)).body).toMatchObject({
      failedSteps: ['push'],
    });
    const retry = () =>
      call('grace', 'post', `${path}/retry`).send({ attempt: 1 }).expect(200);
    expect([
      (await retry()).body.changed,
      (await retry()).body.changed,
    ]).toEqual([true, false]);
    const [workflow] = listWorkflows();
    expect(Object.keys(workflow?.status?.nodes ?? {})).toEqual([
      'run',
      'build',
    ]);
    expect(workflow?.spec).not.toHaveProperty('suspend');
    expect(workflow?.metadata.labels).toMatchObject({
      [`${ARGO}/action`]: 'Retry',
      [`${ARGO}/actor`]: 'user-default-grace',
    });
    expect(JSON.stringify(workflow)).not.toMatch(
      /agent-workloads.io|\/completed/,
    );
    await pass();
    expect(await get(path)).toMatchObject({
      attempt: 2,
      external: { repair: { operation: 'Retry', by: 'user:default/grace' } },
    });
    await call('grace', 'post', `${path}/run-again`).send(AGAIN).expect(409);
    expect((await get(`${path}?attempt=1`)).external).not.toHaveProperty(
      'repair',
    );
  });

  it("doesn't give an attempt the log of a later one after the team's own argo retry", async () => {
    const { fail, call, listWorkflows, pass, store, now } = await setUp();
    const path = await fail();
    for (const { metadata, status, ...workflow } of listWorkflows()) {
      const { push, ...nodes } = status?.nodes ?? {};
      store.put({
        ...workflow,
        metadata: { ...metadata, labels: {} },
        status: {
          phase: 'Running',
          startedAt: now(),
          nodes: {
            ...nodes,
            push: { ...push, phase: 'Running', startedAt: now() },
          },
        },
      } as Workflow);
    }
    await pass();
    const readLog = async (step: string) =>
      (await call('grace', 'get', `${path}/attempts/1/nodes/${step}/log`)).text;
    expect(await readLog('push')).toContain('The step was retried');
    expect(await readLog('build')).toContain('is gone');
  });

  it("is terminated by an emergency stop after Argo's next action has replaced the labels", async () => {
    const { fail, call, listWorkflows, pass, store } = await setUp();
    const path = await fail();
    await call('grace', 'post', `${path}/retry`)
      .send({ attempt: 1 })
      .expect(200);
    for (const workflow of listWorkflows()) {
      const labels = {
        ...workflow.metadata.labels,
        [`${ARGO}/action`]: 'Resume',
      };
      store.put({ ...workflow, metadata: { ...workflow.metadata, labels } });
    }
    await pass();
    await call('ada', 'post', '/emergency-stops')
      .send({ scope: {}, reason: 'Incident' })
      .expect(201);
    await pass(1, 1);
    expect(listWorkflows()[0]?.spec.shutdown).toBe('Terminate');
  });

  it("is refused if a rule matches a later step's template that Argo hasn't stored", async () => {
    const rule = {
      ...PRODUCTION,
      match: { template: ['deploy'], parameters: {} },
    };
    const { fail, call, listWorkflows, store } = await setUp({
      approvalRules: [rule],
    });
    const templateRef = { name: 'wrapper', template: 'main' };
    const path = await fail({}, { release: { depends: 'push', templateRef } });
    for (const workflow of listWorkflows()) {
      const { spec, status } = workflow;
      store.put({ ...aTemplate({ metadata: { name: 'job' } }), spec });
      store.put({
        ...workflow,
        spec: { workflowTemplateRef: { name: 'job' } },
        status: { ...status, storedWorkflowTemplateSpec: spec },
      });
    }
    store.put({
      ...aTemplate({ metadata: { name: 'wrapper' } }),
      spec: callsDeploy(),
    });
    const { text } = await call('grace', 'post', `${path}/retry`)
      .send({ attempt: 1 })
      .expect(409);
    expect(text).toContain('rule production may apply');
  });

  it("waits for Argo's kill timer", async () => {
    const { fail, call, api } = await setUp();
    const node = { message: 'Step exceeded its deadline' };
    const path = await fail(
      {},
      { push: { phase: 'Failed', depends: 'build', node } },
    );
    await api.clock.jump(-110_000);
    const retry = () =>
      call('grace', 'post', `${path}/retry`).send({ attempt: 1 });
    expect((await retry().expect(409)).text).toContain(
      'can be retried in 23 seconds',
    );
    await api.clock.jump(23_000);
    await retry().expect(200);
  });

  it('names the command for a missing role', async () => {
    const { fail, call, store } = await setUp();
    const path = await fail();
    jest.spyOn(store, 'mayDeletePods').mockResolvedValue(false);
    expect(
      (await call('grace', 'get', `${path}/retry`)).body.refusal,
    ).toContain('--connect demo --retry');
  });
});

describe.each([
  ['Run now', () => `${CRON}/runs`, undefined],
  ['Run again', (path: string) => `${path}/run-again`, AGAIN],
  ['Retry', (path: string) => `${path}/retry`, { attempt: 1 }],
])('%s', (_, toPath, body) => {
  async function setUpFailure(settings: Partial<Connection> = {}, spec = {}) {
    const jobs = await setUp(settings);
    jobs.putCron(spec);
    const path = toPath(await jobs.fail());
    const repair = () =>
      jobs
        .call('grace', 'post', path)
        .set('Idempotency-Key', 'first-key')
        .send(body);
    const stop = () =>
      jobs
        .call('ada', 'post', '/emergency-stops')
        .send({
          scope: { cluster: 'embedded', namespace: 'demo' },
          reason: 'Incident',
        })
        .expect(201);
    return { ...jobs, repair, stop };
  }

  it("isn't refused by a rule for a template that the job can't call", async () => {
    const { repair } = await setUpFailure({ approvalRules: [PRODUCTION] });
    expect((await repair().expect(200)).body.changed).toBe(true);
  });

  it('is refused if a rule for every template may apply', async () => {
    const match = { ...PRODUCTION.match, template: ['*'] };
    const { repair } = await setUpFailure({
      approvalRules: [{ ...PRODUCTION, match }],
    });
    expect((await repair().expect(409)).text).toContain(
      'rule production may apply',
    );
  });

  it.each(['Forbid', 'Replace'])(
    'names an active run under %s',
    async concurrencyPolicy => {
      const { repair, putRun } = await setUpFailure({}, { concurrencyPolicy });
      putRun('backup-7');
      expect((await repair().expect(409)).text).toContain(
        'backup-7 is still active',
      );
    },
  );

  it('is refused under an emergency stop', async () => {
    const { repair, stop } = await setUpFailure();
    await stop();
    expect((await repair().expect(409)).text).toContain('Emergency stop');
  });

  it("is terminated by an emergency stop, unlike the team's own run", async () => {
    const { repair, stop, putRun, pass, listWorkflows } = await setUpFailure();
    await repair().expect(200);
    putRun('own');
    await pass();
    await stop();
    await pass(1, 1);
    const active = listWorkflows().filter(({ status }) => !status?.finishedAt);
    expect(active.map(({ spec }) => spec.shutdown)).toEqual([
      'Terminate',
      undefined,
    ]);
  });
});

it.each(['retry', 'run-again'])(
  "warns in the preview of %s that the run counts toward the CronWorkflow's stopStrategy",
  async operation => {
    const { putCron, fail, call } = await setUp();
    putCron({ stopStrategy: { expression: 'cronworkflow.failed >= 3' } });
    const { body } = await call('grace', 'get', `${await fail()}/${operation}`);
    expect(body.warnings).toEqual([
      expect.stringContaining('when cronworkflow.failed >= 3'),
    ]);
  },
);
