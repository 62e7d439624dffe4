import {
  KEY,
  RUN,
  aCluster,
  launched,
  workloadOf,
} from '../../testUtils/reconcilerHarness';

const OUTDATED = 'The CRDs are older than the backend';

async function aRunningCluster() {
  const cluster = aCluster();
  cluster.store.put(launched());
  await cluster.settle();
  cluster.argo('scraping');
  await cluster.settle();
  cluster.store.manifestProblem = OUTDATED;
  cluster.store.writes.length = 0;
  return cluster;
}

it('starts a run only when the manifests are current, and waits minutes between tries', async () => {
  const { store, clock, pass, settle } = aCluster();
  store.manifestProblem = OUTDATED;
  store.put(launched());
  const { requeueAt } = await pass();
  expect(Number(requeueAt) - Number(clock.now())).toBe(300_000);
  expect(store.writes).toEqual([]);
  store.manifestProblem = undefined;
  await settle();
  expect(store.workflows.get(RUN)).toBeDefined();
});

it('opens a gate only when the manifests are current', async () => {
  const cluster = await aRunningCluster();
  cluster.argo('waiting');
  await cluster.settle();
  expect([cluster.store.writes, cluster.answers.asked]).toEqual([[], 0]);
  cluster.store.manifestProblem = undefined;
  await cluster.settle();
  expect(cluster.gate()?.state).toBe('Waiting');
});

it('stops a run and records its end, with writes that are marked as stops', async () => {
  const cluster = await aRunningCluster();
  const { store } = cluster;
  const writes = [
    jest.spyOn(store, 'replaceStatus'),
    jest.spyOn(store, 'patchWorkflow'),
  ];
  const workload = workloadOf(cluster);
  store.put({ ...workload, spec: { ...workload.spec, shutdown: 'Terminate' } });
  await cluster.settle();
  expect(store.workflows.get(RUN)?.spec.shutdown).toBe('Terminate');
  cluster.argo('failed');
  await cluster.settle();
  expect(cluster.status()?.state).toBe('Stopped');
  expect(store.workloads.get(KEY)?.metadata.finalizers).toEqual([]);
  for (const { mock } of writes)
    for (const call of mock.calls)
      expect(call.at(-1)).toEqual({ isStop: true });
});

it('stops a run that has exceeded its time', async () => {
  const cluster = await aRunningCluster();
  await cluster.clock.advance(86_400_000);
  await cluster.pass();
  expect(cluster.store.workflows.get(RUN)?.spec.shutdown).toBe('Stop');
});
