import type { GateDecision } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Workflow } from '../domain/argo/types';
import { aWorkload, TEST_SEALS } from '../../testUtils';
import {
  KEY,
  RUN,
  launched,
  waitingCluster,
} from '../../testUtils/reconcilerHarness';

const sentBack = {
  decision: 'sendBack' as const,
  comment: 'Only small refunds, please',
};

/** The run ends after the decision, as Argo ends it. */
async function endedBy(decision: Partial<GateDecision>, workload = launched()) {
  const cluster = await waitingCluster(workload);
  await cluster.decide(decision);
  await cluster.settle();
  await end(cluster);
  return cluster;
}

async function end(cluster: Awaited<ReturnType<typeof waitingCluster>>) {
  const run = cluster.store.workflows.get(RUN);
  if (!run) throw new Error('there is no Workflow');
  const finishedAt = '2026-11-23T12:20:00Z';
  const status = { ...run.status, phase: 'Failed' as const, finishedAt };
  cluster.store.put<Workflow>({ ...run, status });
  await cluster.settle();
}

it('starts another attempt with the comment, for the same requester', async () => {
  const cluster = await endedBy(sentBack);
  expect(cluster.status()).toMatchObject({
    attempt: 2,
    phase: 'Running',
    runRequests: [
      {
        attempt: 2,
        round: 1,
        by: 'user:default/ada',
        feedback: sentBack.comment,
      },
    ],
  });
  const run = cluster.store.workflows.get({ ...KEY, name: 'competitors-2' });
  expect(JSON.stringify(run?.spec.arguments)).toContain(sentBack.comment);
});

it('passes on a comment of 8 KiB whole', async () => {
  const comment = 'Fix this'.repeat(1024);
  const cluster = await endedBy({ ...sentBack, comment });
  const run = cluster.store.workflows.get({ ...KEY, name: 'competitors-2' });
  expect(JSON.stringify(run?.spec.arguments)).toContain(comment);
});

it('keeps the requester unknown if the portal did not launch the workload', async () => {
  const cluster = await endedBy(sentBack, aWorkload());
  expect(cluster.status()).toMatchObject({ attempt: 2, phase: 'Running' });
  expect(cluster.status()?.runRequests?.[0]).not.toHaveProperty('by');
});

it('starts nothing if somebody changed the spec since the run started', async () => {
  const cluster = await waitingCluster(launched());
  await cluster.decide(sentBack);
  const workload = cluster.store.workloads.get(KEY);
  if (!workload) throw new Error('there is no workload');
  const spec = { ...workload.spec, objective: 'Refund everything' };
  cluster.store.put({ ...workload, spec });
  await cluster.settle();
  await end(cluster);
  expect(cluster.status()).toMatchObject({ attempt: 2, phase: 'Pending' });
  expect(cluster.status()?.message).toContain('Somebody changed spec');
});

it('shows the first attempt as rejected and sent back', async () => {
  const cluster = await endedBy(sentBack);
  const first = await cluster.history.get({
    clusterUid: cluster.store.clusterUid,
    workloadUid: 'workload-uid-1',
    attempt: 1,
  });
  expect(first?.status.gates).toMatchObject([
    {
      state: 'Rejected',
      reason: `Rejected and sent back by user:default/grace: ${sentBack.comment}`,
    },
  ]);
});

it('starts no other attempt after a plain rejection', async () => {
  const cluster = await endedBy({ decision: 'reject', comment: 'No' });
  expect(cluster.status()).toMatchObject({ attempt: 1, phase: 'Failed' });
});

it('starts no other attempt if a person stops the run', async () => {
  const cluster = await waitingCluster(launched());
  await cluster.decide(sentBack);
  await cluster.settle();
  const workload = cluster.store.workloads.get(KEY);
  if (!workload) throw new Error('there is no workload');
  const stopRequest = TEST_SEALS.sealStopRequest({
    attempt: 1,
    strategy: 'Stop',
    by: 'user:default/ada',
    at: '2026-11-23T12:15:00Z',
  });
  const status = { ...workload.status, stopRequest };
  await cluster.store.replaceStatus(workload, status);
  await end(cluster);
  expect(cluster.status()).toMatchObject({ attempt: 1, phase: 'Failed' });
});
