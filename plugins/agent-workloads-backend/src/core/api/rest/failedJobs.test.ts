import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { anEnvironment, aTemplate } from '../../../testUtils';
import { aConnectedNamespace } from '../../../testUtils/aConnectedNamespace';
import type { ArgoNode, Workflow } from '../../domain/argo/types';
import { reconcile } from '../../reconciler/reconcile';
import { startApi } from '../../wiring/__testUtils__/startApi';

const KEY = { namespace: 'demo', name: 'nightly' };
const WORKLOAD = '/workloads/embedded/demo/nightly';
const TIMES = {
  startedAt: '2026-11-23T12:10:00Z',
  finishedAt: '2026-11-23T12:11:00Z',
};
const template = aTemplate({
  metadata: { name: 'backup', labels: {} },
  spec: {
    entrypoint: 'main',
    arguments: { parameters: [{ name: 'db-password', value: '' }] },
    templates: [{ name: 'main', container: { image: 'postgres' } }],
  },
});

const aNode = (id: string, path: string, rest: Partial<ArgoNode>) => ({
  ...TIMES,
  id,
  name: `nightly-1${path}`,
  displayName: path.replace(/^\[\d\]\./, ''),
  type: 'Pod',
  phase: 'Failed' as const,
  ...rest,
});
const storedAt = (key: string) => ({
  outputs: { artifacts: [{ name: 'report', s3: { key } }] },
});
const NODES = [
  aNode('nightly-1', '', { type: 'Steps' }),
  aNode('first', '[0]', { type: 'StepGroup', phase: 'Succeeded' }),
  aNode('lint', '[0].lint', storedAt('nightly-1/lint.txt')),
  aNode('second', '[1]', { type: 'StepGroup' }),
  // Argo has taken the parentheses out of the password.
  aNode('dump', '[1].dump(0:db/Xk9v2Lq7zR41)', {
    message: 'exit code 1',
    ...storedAt('latest.txt'),
  }),
];

let api: Awaited<ReturnType<typeof startApi>>;
const call = (method: 'get' | 'post', path: string, body?: object) =>
  request(api.server)
    [method](`/api/agent-workloads${path}`)
    .set('Authorization', mockCredentials.user.header('user:default/ada'))
    .send(body);
const get = async (path = '') => (await call('get', WORKLOAD + path)).body;

async function settle(): Promise<void> {
  for (let turn = 0; turn < 5; turn += 1)
    await reconcile(api.ports, KEY, new AbortController().signal);
}

beforeEach(async () => {
  api = await startApi();
  api.store.environments.receive(anEnvironment(), true);
  api.store.connections.set(
    'demo',
    aConnectedNamespace({
      templates: [{ name: 'backup', parameters: ['*'] }],
      artifacts: { bucket: 'artifacts', prefix: '' },
    }),
  );
  api.store.put(template);
  await call('post', '/workloads', {
    ...KEY,
    cluster: 'embedded',
    objective: 'Back up a database',
    pipeline: { name: 'backup' },
    parameters: { 'db-password': 'Xk9(v2)Lq7zR41' },
  }).expect(201);
  await settle();
  api.store.put<Workflow>({
    ...(api.store.workflows.list()[0] as Workflow),
    status: {
      ...TIMES,
      phase: 'Failed',
      message: "child 'dump' failed",
      storedWorkflowTemplateSpec: template.spec,
      nodes: Object.fromEntries(NODES.map(node => [node.id, node])),
    },
  });
  await settle();
});
afterEach(() => api.stop());

it('blames the same step in the message and the attempt, also from the archive', async () => {
  const { message } = await get();
  expect(message).toMatch(/^dump: 1 of 1 failed\. /);
  const failures = [
    { effect: 'EndedRun', nodeIds: ['dump'], loop: { name: 'dump', total: 1 } },
    { effect: 'Tolerated', nodeIds: ['lint'] },
  ];
  const live = await get('/attempts/1');
  expect(live).toMatchObject({ archived: false, message, failures });
  expect(JSON.stringify(live)).not.toContain('Lq7zR41');

  api.store.workflows.receive(api.store.workflows.list()[0] as Workflow, true);
  expect(await get('/attempts/1')).toMatchObject({ archived: true, failures });
});

it('says how long the pipeline usually takes, once three other runs have completed', async () => {
  const own = await api.history.findByName({ ...KEY, cluster: 'embedded' });
  if (!own) throw new Error('The run is not in the archive');
  const archive = (minutes: number, change: Partial<typeof own> = {}) =>
    api.history.upsert({
      ...own,
      name: `run-${minutes}`,
      workloadUid: `uid-${minutes}`,
      phase: 'Completed',
      // It waited for three hours at a start gate.
      createdAt: '2026-11-23T08:00:00Z',
      startedAt: '2026-11-23T11:00:00Z',
      finishedAt: `2026-11-23T11:${minutes}:00Z`,
      ...change,
    });
  await archive(10);
  await archive(50);
  await archive(11, { phase: 'Failed' });
  await archive(12, { attempt: 2 });
  await archive(14, { startedAt: undefined });
  await archive(13, { namespace: 'other' });
  // It ran a deleted pipeline of the same name.
  await archive(15, { startedAt: '2026-11-23T10:00:00Z' });
  expect(await get()).not.toHaveProperty('usualDurationSeconds');
  await archive(20);
  expect((await get()).usualDurationSeconds).toBe(20 * 60);
});

it('offers no retry once the Workflow is deleted', async () => {
  expect((await get()).controls.refusals).not.toHaveProperty('retry');
  api.store.workflows.receive(api.store.workflows.list()[0] as Workflow, true);
  const { refusals } = (await get()).controls;
  expect(refusals.retry).toBe(
    "The run's Workflow has been deleted, so its failed steps can't be retried",
  );
  expect(refusals).not.toHaveProperty('runAgain');
});

it('warns that another run may have replaced a file with a fixed key', async () => {
  for (const key of ['nightly-1/lint.txt', 'latest.txt'])
    api.artifactStore.put('artifacts', key, Buffer.from('text'));
  const { items } = await get('/attempts/1/artifacts');
  expect(items.map(({ note }: { note?: string }) => note)).toEqual([
    undefined,
    expect.stringContaining('a later run may have replaced it'),
  ]);
});
