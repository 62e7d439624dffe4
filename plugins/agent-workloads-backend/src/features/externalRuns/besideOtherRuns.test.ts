import type { Workflow } from '../../core/domain/argo/types';
import { reconcile } from '../../core/reconciler/reconcile';
import { until } from '../../testUtils/until';
import {
  LATER,
  REF,
  start,
  stopBackends,
} from './__testUtils__/startExternalRun';

type Run = Awaited<ReturnType<typeof start>>;

const labels = { 'workflows.argoproj.io/cron-workflow': 'orders' };
const withVersion = (value: string) => [
  { name: 'env', value: 'production' },
  { name: 'version', value },
];

async function readContext(run: Run, path = run.path) {
  const { body } = await run.call('get', `${path}/attempts/1/gates/gate-0`);
  return body.context;
}

afterEach(stopBackends);

it('names a newer run that waits at the gate or has passed it, with the values that differ', async () => {
  const run = await start({ labels, parameters: withVersion('1.0.0') });
  const newer: Workflow = JSON.parse(
    JSON.stringify(run.submitted).replaceAll(REF.name, 'newer'),
  );
  Object.assign(newer.metadata, { uid: 'newer', creationTimestamp: LATER });
  newer.spec.arguments = { parameters: withVersion('1.1.0') };
  Object.assign(newer.status?.nodes?.['gate-0'] ?? {}, { startedAt: LATER });
  await run.clock.advance(600_000);
  run.store.put(newer);
  await until(() => run.store.workloads.list().length === 2);
  const { metadata: key } =
    run.store.workloads
      .list()
      .filter(each => each.metadata.name !== run.key.name)[0] ?? run.submitted;
  const settle = async () => {
    for (let turn = 0; turn < 4; turn += 1)
      await reconcile(run.ports, key, new AbortController().signal);
  };
  await settle();
  const path = `/workloads/embedded/demo/${key.name}`;
  const named = {
    name: key.name,
    workflowName: 'newer',
    differences: [{ name: 'version', value: '1.1.0', ownValue: '1.0.0' }],
  };
  expect((await readContext(run)).newerRuns).toMatchObject([
    { ...named, state: 'Waiting' },
  ]);
  expect((await readContext(run, path)).newerRuns).toBeUndefined();

  const evidenceDigest =
    run.store.workloads.get(key)?.status?.gates?.[0]?.evidenceDigest;
  await run.call('post', `${path}/gates/gate-0/decisions`, {
    decision: 'approve',
    evidenceDigest,
  });
  await settle();
  const { body } = await run.call(
    'get',
    `/gates/previews?workloads=embedded/demo/${run.key.name}`,
  );
  expect(body.items[0].dossiers[0].context.newerRuns).toMatchObject([
    { ...named, state: 'Approved' },
  ]);

  const changeNewer = async (status: object) => {
    const ref = { ...REF, name: 'newer' };
    const next = structuredClone(run.store.externalWorkflows.get(ref));
    Object.assign(next?.status ?? {}, status);
    if (next) run.store.put(next);
    await settle();
  };
  const now = () => run.clock.now().toISOString();
  await changeNewer({ phase: 'Failed', finishedAt: now() });
  await run.clock.advance(60_000);
  const nodes = structuredClone(newer.status?.nodes);
  Object.assign(nodes?.['gate-0'] ?? {}, { startedAt: now() });
  // A retry that opens the gate again doesn't undo what the first attempt deployed.
  await changeNewer({
    phase: 'Running',
    startedAt: now(),
    finishedAt: undefined,
    nodes,
  });
  expect((await readContext(run)).newerRuns).toMatchObject([
    { ...named, state: 'Approved', attempt: 1 },
    { ...named, state: 'Waiting', attempt: 2 },
  ]);
  expect(await run.decide()).toBe(201);
});

it('names the locks that the run holds, and not those that it has released', async () => {
  const run = await start();
  const synchronization = {
    mutex: { holding: [{ mutex: 'demo/Mutex/orders', holder: REF.name }] },
    semaphore: {
      holding: [
        { semaphore: 'demo/ConfigMap/limits/deploys', holders: [REF.name] },
        { semaphore: 'demo/ConfigMap/limits/builds' },
      ],
    },
  };
  await run.argo({ status: { synchronization } });
  expect((await readContext(run)).locks).toEqual(['orders', 'limits/deploys']);
});

it('says when Argo will delete the files of a gate', async () => {
  const run = await start({ hasPlan: true });
  expect((await readContext(run)).artifactGC).toBeUndefined();
  await run.argo({
    spec: {
      artifactGC: { strategy: 'OnWorkflowDeletion' },
      ttlStrategy: { secondsAfterCompletion: 600, secondsAfterSuccess: 5 },
    },
  });
  expect((await readContext(run)).artifactGC).toEqual({
    strategy: 'OnWorkflowDeletion',
    ttlSeconds: 5,
  });
});

it("says that Argo hasn't carried out a stop", async () => {
  const run = await start();
  const waiting = [{ mutex: 'demo/Mutex/orders' }];
  await run.argo({ status: { synchronization: { mutex: { waiting } } } });
  await run.call('post', `${run.path}/stop`, { attempt: 1, strategy: 'Stop' });
  await run.settle();
  expect(run.status()?.message).toBe(
    "user:default/grace asked to stop the run, and Argo hasn't ended it yet. Argo may not stop a run that waits for a lock. To end it now, terminate it",
  );
  expect(run.status()?.conditions).toContainEqual(
    expect.objectContaining({
      reason: 'Stopping',
      message: run.status()?.message,
    }),
  );
});

it('ends a suspended run that `argo stop` left running, once somebody selects Stop', async () => {
  const run = await start();
  await run.argo({ spec: { suspend: true, shutdown: 'Stop' } });
  expect(run.status()?.message).toBe(
    "The run was stopped in Argo, but hasn't ended yet. Argo doesn't end a run that is suspended as a whole. To end it now, stop it in Backstage",
  );
  expect(run.workflow().spec.suspend).toBe(true);
  await run.call('post', `${run.path}/stop`, { attempt: 1, strategy: 'Stop' });
  await run.settle();
  expect(run.workflow().spec.suspend).toBeUndefined();
  expect(run.workflow().spec.shutdown).toBe('Stop');
});
