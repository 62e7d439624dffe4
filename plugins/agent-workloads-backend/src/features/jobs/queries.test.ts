import type { CronWorkflowView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import { TRIGGER_LABELS } from '../../core/domain/run/triggerLabels';
import { anArchivedAttempt } from '../../core/wiring/__testUtils__/anArchivedAttempt';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import { aTemplate, aWorkload } from '../../testUtils';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { aCronWorkflow } from './__testUtils__/aCronWorkflow';

jest.setTimeout(60_000);

const TOKEN = 'x7Qm2Zk9Lw4Rt8Vb';
const failing = (message: string) => ({
  conditions: [{ type: 'SubmissionError', status: 'True', message }],
});
/** The backend caches a user's read permissions, so another policy needs another user. */
let user: string;
let api: Awaited<ReturnType<typeof startApi>>;

beforeEach(async () => {
  api = await startApi();
  user = 'user:default/ada';
  for (const namespace of ['demo', 'other'])
    api.store.connections.set(
      namespace,
      aConnectedNamespace({
        namespace,
        owner: `group:default/${namespace}`,
        showAllRuns: true,
        excludedRuns: ['ping-*'],
      }),
    );
});
afterEach(() => api.stop());

async function get(path: string, status = 200) {
  const { body } = await request(api.server)
    .get(`/api/agent-workloads/cron-workflows${path}`)
    .set('Authorization', mockCredentials.user.header(user))
    .expect(status);
  return body;
}

const put = (...parts: Parameters<typeof aCronWorkflow>) =>
  api.store.cronWorkflows.receive(aCronWorkflow(...parts), false);
const toNames = ({ items }: { items: CronWorkflowView[] }) =>
  items.map(({ name }) => name);

it('says when each runs, and pages with the problems first', async () => {
  put(
    { name: 'a' },
    { schedules: ['0 6 * * *', '0 20 * * *'], timezone: 'Europe/Berlin' },
  );
  put({ name: 'b' }, { suspend: true }, failing('Denied'));
  put({ name: 'c' }, {}, { phase: 'Stopped' });
  put({ name: 'ping-1' }, { schedules: ['@every 5m'], when: 'true' });
  put({ name: 'z' }, { workflowSpec: { workflowTemplateRef: { name: 'x' } } });

  const first = await get('?limit=3');
  expect(first).toMatchObject({
    total: 5,
    problemCount: 1,
    items: [
      { name: 'z', problem: "The WorkflowTemplate x doesn't exist" },
      { name: 'a', state: 'Active', nextRuns: ['2026-11-23T19:00:00Z'] },
      { name: 'b', state: 'Suspended', nextRuns: [] },
    ],
  });
  const { items } = await get(`?cursor=${first.nextCursor}`);
  expect(items).toMatchObject([
    { state: 'Stopped', nextRuns: [] },
    { isExcluded: true, isConditional: true },
  ]);
  expect(items[1]).not.toHaveProperty('nextRuns');
  expect(toNames(await get('?pipeline=x'))).toEqual(['z']);
  expect(toNames(await get('?q=PING'))).toEqual(['ping-1']);
});

it('takes the last results from the cluster and the archive', async () => {
  put({ name: 'c' });
  put({ name: 'backup' });
  put({ name: 'backup', namespace: 'other' });
  await api.history.upsert({
    ...anArchivedAttempt(api.store),
    namespace: 'demo',
    name: 'backup-1',
    phase: 'Completed',
    createdAt: '2026-11-23T12:00:00Z',
    trigger: { cronWorkflow: 'backup' },
  });
  const { spec } = aWorkload();
  const workflowRef = { name: 'backup-2', uid: 'workflow' };
  api.store.put(
    aWorkload({
      metadata: {
        name: 'backup-2',
        labels: { [TRIGGER_LABELS.cronWorkflow]: 'backup' },
      },
      spec: { orchestration: { ...spec.orchestration, workflowRef } },
      status: { phase: 'Failed', finishedAt: '2026-11-23T12:05:00Z' },
    }),
  );
  expect((await get('')).items).toMatchObject([
    {
      namespace: 'demo',
      lastRuns: [
        { name: 'backup-2', state: 'Failed' },
        { name: 'backup-1', state: 'Completed' },
      ],
    },
    { namespace: 'other', lastRuns: [] },
    { name: 'c', lastRuns: [] },
  ]);
});

it('counts a run that Argo doesn’t report, as after Run now, and Argo’s if they are excluded', async () => {
  put({ name: 'backup' });
  put({ name: 'ping-1' }, {}, { active: [{ name: 'ping-1-1', uid: 'a' }] });
  const { spec } = aWorkload();
  const workflowRef = { name: 'backup-2', uid: 'workflow' };
  api.store.put(
    aWorkload({
      metadata: { labels: { [TRIGGER_LABELS.cronWorkflow]: 'backup' } },
      spec: { orchestration: { ...spec.orchestration, workflowRef } },
      status: { phase: 'Running' },
    }),
  );
  const { body } = await request(api.server)
    .get('/api/agent-workloads/jobs')
    .set('Authorization', mockCredentials.user.header(user));
  expect(body.items).toMatchObject([
    { name: 'backup', running: 1 },
    { name: 'ping-1', running: 1 },
  ]);
});

it('protects values and Argo’s error like those of a run', async () => {
  const parameters = [
    { name: 'region', value: 'us' },
    { name: 'token', value: TOKEN },
  ];
  api.store.put(
    aTemplate({
      metadata: { name: 'dump' },
      spec: { arguments: { parameters } },
    }),
  );
  const workflowSpec = {
    workflowTemplateRef: { name: 'dump' },
    arguments: { parameters: [{ name: 'region', value: 'eu-west' }] },
  };
  put({ name: 'a' }, { workflowSpec }, failing(`Bad: eu-west ${TOKEN}`));
  expect(await get('/embedded/demo/a')).toMatchObject({
    problem: 'Bad: eu-west ***',
    parameters: [
      { name: 'region', value: 'eu-west' },
      { name: 'token', value: '***' },
    ],
  });

  user = 'user:default/linus';
  api.decisions['agentworkload.artifact.read'] = {
    result: AuthorizeResult.DENY,
  };
  for (const path of ['', '/embedded/demo/a']) {
    const text = JSON.stringify(await get(path));
    expect(text).toContain('permission agentworkload.artifact.read');
    expect(text).not.toContain('eu-west');
  }
});

it('names a failing watch of outside runs on every list', async () => {
  api.store.externalWorkflows.unlisted.set('demo', 'Too slow');
  const read = async (path: string) =>
    (await request(api.server).get(`/api/agent-workloads${path}`)).body;
  expect((await read('/clusters')).items[0].problems).toMatchObject([
    { namespace: 'demo', message: 'workflows: Too slow' },
  ]);
  expect((await read('/jobs')).incomplete).toMatchObject([
    { namespace: 'demo', message: 'Too slow' },
  ]);
});

it('names what it can’t read, but only to those who may read the runs', async () => {
  put({ name: 'a', namespace: 'other' }, {}, failing('Denied'));
  api.store.cronWorkflows.unlisted.set('demo', 'Not allowed');
  expect(await get('')).toMatchObject({
    total: 1,
    incomplete: [{ namespace: 'demo', message: 'Not allowed' }],
  });
  await get('/embedded/demo/a', 503);
  await get('/embedded/other/gone', 404);

  user = 'user:default/linus';
  const resourceType = 'agent-workload';
  api.decisions['agentworkload.read'] = {
    result: AuthorizeResult.CONDITIONAL,
    pluginId: 'agent-workloads',
    resourceType,
    conditions: {
      rule: 'IS_OWNER',
      resourceType,
      params: { owners: ['group:default/third'] },
    },
  };
  expect(await get('')).toEqual({ items: [], total: 0, problemCount: 0 });
  await get('/embedded/other/a', 404);
  await get('/embedded/demo/a', 404);
});

it('lists one whose fields have the wrong types', async () => {
  const specs = [
    '{"schedules":5,"timezone":7,"concurrencyPolicy":[],"workflowSpec":"x"}',
    '{"workflowSpec":{"templates":[null],"arguments":{"parameters":3},"workflowTemplateRef":{"name":4}}}',
    '{"workflowSpec":{"arguments":{"parameters":[{"value":{}}]},"workflowTemplateRef":"x"}}',
  ];
  for (const [index, spec] of specs.entries()) {
    put({ name: `bad-${index}` }, JSON.parse(spec), failing('Invalid'));
    await get(`/embedded/demo/bad-${index}`);
  }
  expect((await get('?q=bad')).total).toBe(3);
});

it('lists one without a spec as a problem', async () => {
  const cron = { ...aCronWorkflow({ name: 'empty' }), spec: undefined };
  api.store.cronWorkflows.receive(cron, false);
  const view = { problem: 'It has no schedule. Check it with argo cron lint' };
  expect(await get('')).toMatchObject({ problemCount: 1, items: [view] });
  expect(await get('/embedded/demo/empty')).toMatchObject(view);
});

it('shows an object as a value in JSON', async () => {
  const parameters = JSON.parse('[{"name":"limits","value":{"cpu":[1,2]}}]');
  put({ name: 'a' }, { workflowSpec: { arguments: { parameters } } });
  expect((await get('/embedded/demo/a')).parameters).toEqual([
    { name: 'limits', value: '{"cpu":[1,2]}' },
  ]);
});
