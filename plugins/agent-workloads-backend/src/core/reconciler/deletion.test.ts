import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { anEnvironment, NODE_IDS, type RunStage } from '../../testUtils';
import {
  aCluster,
  KEY,
  launched,
  RUN,
  workloadOf,
} from '../../testUtils/reconcilerHarness';
import type { ArgoNode, Workflow } from '../domain/argo/types';

async function aRun(stage: RunStage = 'scraping') {
  const cluster = aCluster();
  const { store, history } = cluster;
  store.put(launched());
  await cluster.settle();
  cluster.argo(stage);
  await cluster.settle();
  const getWorkflow = (): Workflow => {
    const workflow = store.workflows.get(RUN);
    if (!workflow) throw new Error('there is no Workflow');
    return structuredClone(workflow);
  };
  /** Fails the running step as Argo does after a shutdown. With `endsRun`, its pod has also stored the log. */
  async function interrupt({ endsRun }: { endsRun: boolean }) {
    const workflow = getWorkflow();
    const { status = {}, metadata, spec } = workflow;
    const finishedAt = '2026-11-23T12:00:05Z';
    const key = `runs/demo/workload-uid-1/competitors/${metadata.uid}/logs/pod/main.log`;
    Object.assign(status.nodes?.[NODE_IDS.scraper] ?? {}, {
      phase: 'Failed',
      message: `workflow shutdown with strategy:  ${spec.shutdown}`,
      finishedAt,
      ...(endsRun && {
        outputs: { artifacts: [{ name: 'main-logs', s3: { key } }] },
      }),
    } satisfies Partial<ArgoNode>);
    if (endsRun) Object.assign(status, { phase: 'Failed', finishedAt });
    store.put(workflow);
    await cluster.settle();
  }
  return {
    ...cluster,
    getWorkflow,
    interrupt,
    isHeld: () => store.workloads.get(KEY) !== undefined,
    getRecord: async () => (await history.list({ limit: 1 })).items[0],
    async delete() {
      store.remove('AgentWorkload', KEY);
      await cluster.settle();
    },
    beginRemoval() {
      const environment = anEnvironment();
      const annotations = {
        [ANNOTATIONS.removing]: '2026-11-23T12:00:00Z',
        [ANNOTATIONS.removedBy]: 'user:default/petra',
      };
      const metadata = { ...environment.metadata, annotations };
      store.put({ ...environment, metadata });
    },
  };
}

it.each([
  ['Terminate', 'Somebody deleted the workload during the run'],
  ['Stop', 'user:default/petra removed the environment during the run'],
])(
  'ends a deleted run with %s, and archives the log of its running step',
  async (strategy, message) => {
    const run = await aRun();
    if (strategy === 'Stop') run.beginRemoval();
    await run.delete();
    expect(run.getWorkflow().spec.shutdown).toBe(strategy);
    await run.interrupt({ endsRun: false });
    expect(run.isHeld()).toBe(true);
    expect(await run.getRecord()).toMatchObject({ ended: false });
    await run.interrupt({ endsRun: true });
    expect(run.isHeld()).toBe(false);
    expect(await run.getRecord()).toMatchObject({
      ended: true,
      status: { message, state: 'Stopped' },
      artifacts: [{ nodeId: NODE_IDS.scraper, artifact: 'main-logs' }],
    });
  },
);

it('stops a run at its gate when the environment is removed, so that its exit handlers run', async () => {
  const run = await aRun('waiting');
  run.beginRemoval();
  await run.decide();
  await run.delete();
  expect(run.getWorkflow().spec.shutdown).toBe('Stop');
  expect(run.node()?.phase).toBe('Running');
  expect(run.isHeld()).toBe(true);
});

it('waits two minutes for Argo, and no longer', async () => {
  const run = await aRun();
  await run.delete();
  expect((await run.pass()).requeueAt).toEqual(
    new Date('2026-11-23T12:02:00Z'),
  );
  await run.clock.advance(120_000);
  await run.settle();
  expect(run.isHeld()).toBe(false);
  expect(await run.getRecord()).toMatchObject({ ended: true });
});

it('runs no exit handler of a terminated run when the environment is removed', async () => {
  const run = await aRun();
  const workload = workloadOf(run);
  run.store.put({
    ...workload,
    spec: { ...workload.spec, shutdown: 'Terminate' },
  });
  run.beginRemoval();
  await run.delete();
  expect(run.getWorkflow().spec.shutdown).toBe('Terminate');
});

it('waits for nothing under an emergency stop', async () => {
  const run = await aRun();
  const stop = { by: 'user:default/ada', at: '', message: 'Incident' };
  jest
    .spyOn(run.ports.stops, 'getCached')
    .mockResolvedValue({ periods: [stop], blocker: 'Incident' });
  run.beginRemoval();
  await run.delete();
  expect(run.isHeld()).toBe(false);
  expect(run.getWorkflow().spec.shutdown).not.toBe('Stop');
});

describe('a deletion that orphans the Workflow leaves it running', () => {
  it('before Kubernetes has removed its owner', async () => {
    const run = await aRun();
    const workload = workloadOf(run);
    const finalizers = [...(workload.metadata.finalizers ?? []), 'orphan'];
    run.store.put({
      ...workload,
      metadata: { ...workload.metadata, finalizers },
    });
    await run.delete();
    expect(run.getWorkflow().spec.shutdown).toBeUndefined();
    expect(workloadOf(run).metadata.finalizers).toEqual(['orphan']);
  });

  it('while the cache still shows its owner', async () => {
    const run = await aRun();
    const orphan = run.getWorkflow();
    delete orphan.metadata.ownerReferences;
    jest.spyOn(run.store, 'readWorkflow').mockResolvedValue(orphan);
    await run.delete();
    expect(run.getWorkflow().spec.shutdown).toBeUndefined();
    run.store.put(orphan);
    await run.settle();
    expect(run.isHeld()).toBe(false);
  });
});
