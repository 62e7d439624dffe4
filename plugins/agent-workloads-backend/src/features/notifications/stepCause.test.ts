import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import { describeCauseKind } from '../../core/domain/workload/stepCause';
import { PendingPodInspector } from '../../core/reconciler/PendingPodInspector';
import { reconcile } from '../../core/reconciler/reconcile';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { RUN_LIMITS } from '../externalRuns/limits';
import { RunRecorders } from '../externalRuns/RunRecorders';
import { toPublicReason, toPublicText } from './toPublicText';

jest.setTimeout(60_000);

const { signal } = new AbortController();
const REF = { namespace: 'demo', name: 'dump' };
const NO_SECRET = 'CreateContainerConfigError: secret "db-login" not found';
const DEADLINE = 'Step exceeded its deadline';
const INIT_KILLED =
  'Pod failed before main container starts due to PodInitializing: ';
let api: Awaited<ReturnType<typeof startApi>>;
afterEach(() => api.stop());

/** An outside run with one step. */
async function setUp() {
  api = await startApi();
  const { store, services, clock } = api;
  store.connections.set('demo', aConnectedNamespace({ showAllRuns: true }));
  const recorder = new RunRecorders(services, store, {
    limits: RUN_LIMITS,
    enqueue() {},
  });
  store.externalWorkflows.onChange(each => recorder.onWorkflowChange(each));
  await recorder.open();
  await recorder.catchUp(['demo'], signal);
  const startedAt = clock.now().toISOString();
  const getWorkload = () => {
    const [workload] = store.workloads.list();
    if (!workload) throw new Error('the run has no record');
    return workload;
  };
  const getRecord = async () => {
    const workloadUid = getWorkload().metadata.uid;
    const record = await services.history.get({
      clusterUid: store.clusterUid,
      workloadUid,
      attempt: 1,
    });
    if (!record) throw new Error('the run is not archived');
    return record;
  };
  return {
    getRecord,
    getStatus: () => getWorkload().status,
    /** Each reconcile is that of a backend that has just started. */
    async argo(
      phase: string,
      message = '',
      { shutdown = '', exitCode = '' } = {},
    ) {
      await clock.advance(60_000);
      const ended = !['Pending', 'Running'].includes(phase);
      const node = {
        id: 'dump',
        name: 'dump',
        displayName: 'dump',
        type: 'Pod',
        templateName: 'dump',
        phase,
        message,
        startedAt,
        ...(exitCode && { outputs: { exitCode } }),
      };
      store.put({
        kind: 'Workflow',
        metadata: store.externalWorkflows.get(REF)?.metadata ?? {
          ...REF,
          uid: 'dump',
          creationTimestamp: startedAt,
        },
        spec: {
          entrypoint: 'dump',
          templates: [{ name: 'dump', container: {} }],
          ...(shutdown && { shutdown }),
        },
        status: {
          phase: ended ? phase : 'Running',
          startedAt,
          ...(ended && { finishedAt: clock.now().toISOString() }),
          nodes: { dump: node },
        },
      } as never);
      await recorder.record(REF, signal);
      const ports = { ...api.ports, pendingPods: new PendingPodInspector() };
      await reconcile(ports, getWorkload().metadata, signal);
    },
    async getPublicText() {
      const record = await getRecord();
      return toPublicText(record, record.status.message ?? '');
    },
    async getAttempt() {
      const { name } = getWorkload().metadata;
      const { body } = await request(api.server)
        .get(`/api/agent-workloads/workloads/embedded/demo/${name}/attempts/1`)
        .set('Authorization', mockCredentials.user.header('user:default/ada'));
      return body;
    },
  };
}

it('keeps the cause after a deadline', async () => {
  const run = await setUp();
  await run.argo('Pending');
  await run.argo('Pending', NO_SECRET);
  const live = run.getStatus();
  expect(describeCauseKind(live)).toBe('missing Secret');
  expect(toPublicText(await run.getRecord(), live?.message ?? '', live)).toBe(
    'Step dump can’t start: missing Secret',
  );

  await run.argo('Failed', DEADLINE);
  expect(await run.getPublicText()).toBe(
    'Step dump couldn’t start: missing Secret',
  );
  expect(await run.getAttempt()).toMatchObject({
    message: expect.stringContaining('The Secret db-login does not exist'),
    nodes: [{ message: DEADLINE, blocked: { kind: 'MissingSecret' } }],
  });
  expect(toPublicReason(await run.getRecord(), 'Bypassed: a')).toBe(
    'Bypassed: open the run for details',
  );
});

it('keeps what only events told after a Replace, for those who may see values', async () => {
  const run = await setUp();
  const event = {
    metadata: {},
    type: 'Warning',
    reason: 'FailedMount',
    message:
      'MountVolume.SetUp failed for volume "v" : secret "db-login" not found',
    lastTimestamp: api.clock.now().toISOString(),
  };
  api.store.reports.set('dump', [event]);
  await run.argo('Pending', 'PodInitializing');
  expect((await run.getAttempt()).nodes[0].blocked.kind).toBe('MissingSecret');
  await run.argo('Failed', 'workflow shutdown with strategy:  Terminate', {
    shutdown: 'Terminate',
  });
  expect(describeCauseKind((await run.getRecord()).status)).toBe(
    'missing Secret',
  );

  api.decisions['agentworkload.log.read'] = { result: AuthorizeResult.DENY };
  expect((await run.getAttempt()).message).toMatch(
    /^The run was stopped outside Backstage. Step dump couldn’t start: The Secret db-login/,
  );
  api.decisions['agentworkload.artifact.read'] = {
    result: AuthorizeResult.DENY,
  };
  // Reads cache their permissions.
  await api.clock.advance(60_000);
  const hidden = await run.getAttempt();
  expect(hidden.nodes).toHaveLength(1);
  expect(JSON.stringify(hidden)).not.toContain('db-login');
});

it.each<
  [string, Array<[phase: string, message?: string]>, string, string, string]
>([
  ['ran', [['Running']], DEADLINE, '', 'Step dump: deadline exceeded'],
  [
    'got its pod',
    [['Pending', 'PodInitializing']],
    DEADLINE,
    '',
    'Step dump: deadline exceeded',
  ],
  [
    'ran unseen until its deadline',
    [],
    DEADLINE,
    '143',
    'Step dump: deadline exceeded',
  ],
  [
    'ran out of memory unseen',
    [],
    'main: OOMKilled (exit code 137)',
    '137',
    'Step dump: out of memory',
  ],
  [
    'failed unseen',
    [],
    'main: Error (exit code 1)',
    '1',
    'dump failed with exit code 1',
  ],
])(
  'blames no earlier cause for a step that %s',
  async (_, between, message, exitCode, text) => {
    const run = await setUp();
    await run.argo('Pending', NO_SECRET);
    for (const state of between) await run.argo(...state);
    await run.argo('Failed', message, { exitCode });
    expect(await run.getPublicText()).toBe(text);
    expect(JSON.stringify(await run.getAttempt())).not.toContain('Secret');
  },
);

it('names the init container that ran out of memory', async () => {
  const run = await setUp();
  api.store.stepPods = [
    {
      ...REF,
      uid: 'pod',
      nodeId: 'dump',
      hasEnded: true,
      oomKilledInit: 'clone',
    },
  ];
  await run.argo('Error', INIT_KILLED);
  expect(await run.getPublicText()).toBe(
    'Step dump couldn’t start: out of memory',
  );
  expect(await run.getAttempt()).toMatchObject({
    message: expect.stringContaining('init container clone ran out of memory'),
    nodes: [{ blocked: { container: 'clone' } }],
  });
});

it('says that an init container was killed if its pod is gone', async () => {
  const run = await setUp();
  await run.argo('Error', INIT_KILLED);
  expect(run.getStatus()?.message).toBe(
    'Step dump: An init container was killed',
  );
});
