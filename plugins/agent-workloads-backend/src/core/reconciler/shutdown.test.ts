import type { AgentWorkloadSpec } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArgoNode } from '../domain/argo/types';
import { NODE_IDS } from '../../testUtils/aWorkflow';
import { aWorkflow } from '../../testUtils';
import {
  KEY,
  RUN,
  aCluster,
  launched,
} from '../../testUtils/reconcilerHarness';

/** A workload whose run is active, and a person who edits it. */
async function aRunningCluster() {
  const cluster = aCluster();
  cluster.store.put(launched());
  await cluster.settle();
  cluster.argo('scraping');
  await cluster.settle();
  const ask = (shutdown: AgentWorkloadSpec['shutdown']) => {
    const workload = cluster.store.workloads.get(KEY);
    if (!workload) throw new Error('there is no workload');
    cluster.store.put({ ...workload, spec: { ...workload.spec, shutdown } });
  };
  const shutdown = () => cluster.store.workflows.get(RUN)?.spec.shutdown;
  return { ...cluster, ask, shutdown };
}

it('stops the Workflow of a run when its workload asks for it', async () => {
  const cluster = await aRunningCluster();
  expect(cluster.shutdown()).toBeUndefined();
  cluster.ask('Stop');
  await cluster.settle();
  expect(cluster.shutdown()).toBe('Stop');
});

it('goes from Stop to Terminate, and never back', async () => {
  const cluster = await aRunningCluster();
  cluster.ask('Stop');
  await cluster.settle();
  cluster.ask('Terminate');
  await cluster.settle();
  expect(cluster.shutdown()).toBe('Terminate');
  cluster.ask('Stop');
  await cluster.settle();
  expect(cluster.shutdown()).toBe('Terminate');
});

it.each<[string, string, Partial<ArgoNode> | undefined]>([
  ['all steps had succeeded', 'Completed', {}],
  ['no step has started', 'Failed', undefined],
  ['a step with continueOn was killed', 'Failed', { phase: 'Failed' }],
  [
    'a step exited with 0 on SIGTERM',
    'Failed',
    { message: 'workflow shutdown with strategy:  Terminate' },
  ],
])(
  'if Argo reports success for a terminated run, and %s, it is %s',
  async (_, phase, change) => {
    const cluster = await aRunningCluster();
    cluster.ask('Terminate');
    await cluster.settle();
    const { status } = aWorkflow('succeeded');
    const nodes = change && { ...status?.nodes };
    Object.assign(nodes?.[NODE_IDS.synthesis] ?? {}, change);
    const run = cluster.store.workflows.get(RUN) ?? aWorkflow();
    cluster.store.put({ ...run, status: { ...status, nodes } });
    await cluster.settle();
    expect(cluster.status()).toMatchObject({
      phase,
      state: phase === 'Failed' ? 'Stopped' : phase,
    });
  },
);

it('does not stop another Workflow that took the name of the run', async () => {
  const cluster = await aRunningCluster();
  cluster.ask('Stop');
  const release = cluster.store.workflows.hold();
  cluster.store.vanish('Workflow', RUN);
  cluster.store.put(aWorkflow('scraping', { metadata: { uid: 'another' } }));
  await cluster.pass();
  release();
  const { metadata, spec } = cluster.store.workflows.get(RUN) ?? aWorkflow();
  expect([metadata.uid, spec.shutdown]).toEqual(['another', undefined]);
});

it('says so when another Workflow takes the name while the run is created', async () => {
  const cluster = aCluster();
  cluster.store.put(launched());
  const theirs = aWorkflow('scraping', {
    metadata: { uid: 'another', ownerReferences: [] },
  });
  // The cache has no Workflows without the portal's labels.
  const release = cluster.store.workflows.hold();
  cluster.store.put(theirs);
  await cluster.settle();
  release();
  expect(cluster.condition('WorkflowCreated')).toMatchObject({
    status: 'False',
    reason: 'WorkflowNameTaken',
    message: expect.stringContaining('belongs to something else'),
  });
  expect(cluster.store.workflows.get(RUN)?.metadata.uid).toBe('another');
});
