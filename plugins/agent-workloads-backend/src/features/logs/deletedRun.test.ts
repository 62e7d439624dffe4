import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import type { ArgoNode } from '../../core/domain/argo/types';
import { reconcile } from '../../core/reconciler/reconcile';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import { aWorkflow, NODE_IDS } from '../../testUtils';
import { KEY, launched, RUN } from '../../testUtils/reconcilerHarness';

const PATH = '/api/agent-workloads/workloads/embedded/demo/competitors';
const AS_ADA = {
  Authorization: mockCredentials.user.header('user:default/ada'),
};
const TRY = 'competitors-1-2001';

let api: Awaited<ReturnType<typeof startApi>>;
const get = (path: string) =>
  request(api.server).get(`${PATH}${path}`).set(AS_ADA);

async function settle(): Promise<void> {
  for (let turn = 0; turn < 5; turn += 1)
    await reconcile(api.ports, KEY, new AbortController().signal);
}

/** Starts a run whose only step may be retried, and is in its first try. */
async function startRun(changes: Partial<ArgoNode> = {}): Promise<void> {
  api = await startApi();
  api.store.put(launched());
  await settle();
  const workflow = api.store.workflows.get(RUN);
  const { status } = aWorkflow('scraping');
  const pod = status?.nodes?.[NODE_IDS.scraper];
  if (!workflow || !pod) throw new Error('there is no run');
  const nodes: Record<string, ArgoNode> = {
    ...status.nodes,
    [pod.id]: { ...pod, ...changes, type: 'Retry', children: [TRY] },
    [TRY]: { ...pod, ...changes, id: TRY, name: `${pod.name}(0)` },
  };
  api.store.put({ ...workflow, status: { ...status, nodes } });
  await settle();
}

afterEach(() => api.stop());

it('says that the log is gone if Argo stored none in time, and shows no try as running', async () => {
  await startRun();
  api.store.remove('AgentWorkload', KEY);
  await api.clock.advance(120_000);
  await settle();
  const stopped = { phase: 'Failed', stopped: true };
  expect((await get('/attempts/1')).body.nodes[0]).toMatchObject({
    ...stopped,
    tries: [stopped],
  });
  const { status, body } = await get(`/attempts/1/nodes/${TRY}/log`);
  expect([status, body.error.message]).toEqual([
    404,
    expect.stringMatching(/^This log is gone/),
  ]);
});

it('can terminate a deleted run while it waits for its log', async () => {
  await startRun();
  api.store.remove('AgentWorkload', KEY);
  await request(api.server)
    .post(`${PATH}/stop`)
    .set(AS_ADA)
    .send({ attempt: 1, strategy: 'Terminate' })
    .expect(200);
  expect(api.store.workflows.get(RUN)?.spec.shutdown).toBe('Terminate');
});

it.each([
  ['workflow shutdown with strategy:  Stop', true],
  ['main: Error (exit code 1)', undefined],
])('tells from "%s" whether a step was stopped', async (message, stopped) => {
  await startRun({ phase: 'Failed', message });
  const [step] = (await get('/attempts/1')).body.nodes;
  expect([step.stopped, step.tries[0].stopped]).toEqual([stopped, stopped]);
});
