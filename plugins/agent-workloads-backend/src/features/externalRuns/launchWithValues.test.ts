import { agentWorkloadArtifactReadPermission } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import type { Workflow, ArgoParameter } from '../../core/domain/argo/types';
import { reconcile } from '../../core/reconciler/reconcile';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import { aTemplate } from '../../testUtils';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { RUN_LIMITS } from './limits';
import { RunRecorders } from './RunRecorders';

jest.setTimeout(60_000);

const AT = '2026-11-23T12:05:00Z';
const fromConfigMap = (key: string) => ({
  valueFrom: { configMapKeyRef: { name: 'settings', key } },
});
/** The template's parameter, and what the run passes for it. */
const CASES: Record<string, Array<Partial<ArgoParameter>>> = {
  env: [{ value: 'production' }, { value: 'staging' }],
  note: [{ value: 'nightly' }, { value: '' }],
  same: [{ value: '{{workflow.name}}' }, { value: '{{workflow.name}}' }],
  sameSource: [fromConfigMap('a')],
  sameFixed: [{ value: 'a' }, { value: 'a' }],
  fixed: [{ value: 'a' }, { value: 'b' }],
  day: [{ value: '' }, { value: '{{workflow.scheduledTime}}' }],
  source: [fromConfigMap('a'), fromConfigMap('b')],
  password: [{ value: '' }, { value: 'hunter2hunter2' }],
  url: [{ value: '' }, { value: 'db://hunter2hunter2/orders' }],
  long: [{ value: '' }, { value: 'a '.repeat(20_000) }],
  bell: [{ value: '' }, { value: '\u0007' }],
  size: [{ value: 's', enum: ['s', 'm'] }, { value: 'xl' }],
};
const listParameters = (index: number) =>
  Object.entries(CASES).flatMap(([name, sides]) =>
    sides[index] ? { name, ...sides[index] } : [],
  );
const TEMPLATE = aTemplate({
  metadata: { name: 'backup' },
  spec: {
    entrypoint: 'main',
    arguments: { parameters: listParameters(0) },
    templates: [{ name: 'main', container: {} }],
  },
});
const SPEC = {
  workflowTemplateRef: { name: 'backup' },
  entrypoint: 'main',
  serviceAccountName: 'admin',
  podMetadata: {},
  arguments: {
    parameters: [...listParameters(1), { name: 'gone', value: 'a' }],
    artifacts: [{ name: 'data' }],
  },
};

let api: Awaited<ReturnType<typeof startApi>>;
afterEach(() => api.stop());

/** Records a failed run, and removes all but its row in the archive. Returns a function that reads its attempt. */
async function archiveRun(spec: Workflow['spec']) {
  api = await startApi();
  const { store, services } = api;
  const { signal } = new AbortController();
  const parameters = Object.keys(CASES).filter(name => !/fixed/i.test(name));
  store.connections.set(
    'demo',
    aConnectedNamespace({
      showAllRuns: true,
      templates: [{ name: 'backup', parameters }],
    }),
  );
  store.put(TEMPLATE);
  const key = { namespace: 'demo', name: 'backup-1' };
  store.put<Workflow>({
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Workflow',
    metadata: {
      ...key,
      uid: 'run',
      resourceVersion: '1',
      creationTimestamp: AT,
      labels: { 'workflows.argoproj.io/cron-workflow': 'backup' },
    },
    spec,
    status: { phase: 'Failed', startedAt: AT, finishedAt: AT },
  });
  const recorder = new RunRecorders(services, store, {
    limits: RUN_LIMITS,
    enqueue() {},
  });
  await recorder.open();
  await recorder.catchUp(['demo'], signal);
  await recorder.sync();
  await recorder.record(key, signal);
  const workload = {
    ...key,
    name: store.workloads.list()[0]?.metadata.name ?? '',
  };
  for (let turn = 0; turn < 3; turn += 1)
    await reconcile(api.ports, workload, signal);
  store.remove('Workflow', key);
  store.remove('AgentWorkload', workload);
  return async () => {
    const { body } = await request(api.server)
      .get(
        `/api/agent-workloads/workloads/embedded/demo/${workload.name}/attempts/1`,
      )
      .set('Authorization', mockCredentials.user.header('user:default/ada'))
      .expect(200);
    return body;
  };
}

it('copies the values of an archived run, and names what a launch would change', async () => {
  const read = await archiveRun(SPEC);
  expect((await read()).copy).toEqual({
    parameters: { env: 'staging', note: '' },
    omitted: [
      { name: 'fixed', reason: 'NotListed' },
      { name: 'day', reason: 'Expression' },
      { name: 'source', reason: 'FromSource' },
      { name: 'password', reason: 'Masked' },
      { name: 'url', reason: 'Masked' },
      { name: 'long', reason: 'TooLong' },
      { name: 'bell', reason: 'ControlCharacter' },
      { name: 'size', reason: 'NotAChoice' },
      { name: 'gone', reason: 'NotDeclared' },
    ],
    omittedSettings: ['serviceAccountName', 'arguments.artifacts.data'],
  });

  api.decisions[agentWorkloadArtifactReadPermission.name] = {
    result: AuthorizeResult.DENY,
  };
  await api.forget();
  const { copy } = await read();
  expect(copy.parameters).toEqual({});
  expect(copy.omitted).toEqual(
    [...Object.keys(CASES), 'gone'].map(name => ({ name, reason: 'Hidden' })),
  );

  api.store.remove('WorkflowTemplate', TEMPLATE.metadata);
  expect((await read()).copyProblem).toBe("The template backup doesn't exist");
  api.store.connections.set('demo', aConnectedNamespace());
  expect((await read()).copyProblem).toContain("isn't offered for launch");
});

it("doesn't mistake a run with its own steps for one of the template with the same name", async () => {
  const attempt = await (await archiveRun(TEMPLATE.spec))();
  expect(attempt.copy).toBeUndefined();
  expect(attempt.copyProblem).toContain('defines its own steps');
});
