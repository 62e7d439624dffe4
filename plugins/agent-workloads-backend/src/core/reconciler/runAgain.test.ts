import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError } from '@backstage/errors';
import { TEST_PLACE, TEST_SEALS, aTemplate, aWorkload } from '../../testUtils';
import {
  KEY,
  RUN,
  aCluster,
  launched,
  runAgain,
  waitingCluster,
  workloadOf,
} from '../../testUtils/reconcilerHarness';
import { buildInputWithoutEvidence } from '../domain/workload/gates/buildPolicyInput';
import { summarizePreviousAttempts } from '../domain/workload/previousAttempts';
import { observe } from './observe';

type Cluster = ReturnType<typeof aCluster>;

const SECOND = { ...RUN, name: 'competitors-2' };
const AT = '2026-11-23T12:20:00Z';

/** Records that grace stops an attempt, as the API does. */
function stop(cluster: Cluster, attempt = 1) {
  const workload = workloadOf(cluster);
  const stopRequest = TEST_SEALS.sealStopRequest({
    attempt,
    strategy: 'Stop',
    by: 'user:default/grace',
    at: AT,
  });
  return cluster.store.replaceStatus(workload, {
    ...workload.status,
    stopRequest,
  });
}

async function endedCluster() {
  const cluster = aCluster();
  cluster.store.put(launched());
  await cluster.settle();
  cluster.argo('failed');
  await cluster.settle();
  expect(cluster.status()?.phase).toBe('Failed');
  return cluster;
}

describe('a workload that a person runs again', () => {
  it('starts one further attempt, with the changes and with this person as requester', async () => {
    const cluster = await endedCluster();
    await runAgain(cluster, 2, { objective: 'Look at one shop' });
    await cluster.settle();
    expect(cluster.status()).toMatchObject({ attempt: 2, phase: 'Running' });
    const run = cluster.store.workflows.get(SECOND);
    const [, start = ''] =
      Object.entries(run?.metadata.annotations ?? {})[0] ?? [];
    expect(JSON.parse(start)).toMatchObject({
      terms: { requester: 'user:default/grace' },
      spec: { objective: 'Look at one shop' },
    });
    expect(JSON.stringify(run?.spec)).toContain('Look at one shop');
    expect(cluster.condition('GateTampered')).toBeUndefined();
  });

  it.each([
    [undefined, ['user:default/ada']],
    [{ parameters: { max_pages: '60' } }, ['user:default/ada']],
    [{ parameters: { max_pages: '5' } }, undefined],
    [{ objective: 'Look at one shop' }, undefined],
  ])(
    'with the changes %j, tells the policy of the authors %j',
    async (changes, authors) => {
      const cluster = await endedCluster();
      await runAgain(cluster, 2, changes);
      await cluster.settle();
      const observed = await observe(
        cluster.ports,
        KEY,
        new AbortController().signal,
      );
      const gate = { terms: observed?.terms } as WorkloadGate;
      expect(
        observed && buildInputWithoutEvidence(observed, gate),
      ).toMatchObject({ requester: 'user:default/grace' });
      expect(
        observed && buildInputWithoutEvidence(observed, gate).authors,
      ).toEqual(authors);
    },
  );

  it('needs two approvers for values that somebody unknown chose', async () => {
    const settings = { unknownRequester: 'twoApprovers' } as const;
    const cluster = aCluster({ settings });
    cluster.store.put(aWorkload());
    await cluster.settle();
    cluster.argo('failed');
    await cluster.settle();
    await runAgain(cluster);
    await cluster.settle();
    const run = cluster.store.workflows.get(SECOND);
    expect(run && TEST_SEALS.readStart(run, 2)?.terms).toMatchObject({
      requester: 'user:default/grace',
      requiredApprovals: 2,
    });
  });

  it('ends an attempt first that still waits at a gate', async () => {
    const cluster = await waitingCluster(launched());
    await stop(cluster);
    await runAgain(cluster);
    await cluster.settle();
    expect(cluster.store.workflows.get(SECOND)).toBeUndefined();
    expect(cluster.store.workflows.get(RUN)?.spec.shutdown).toBe('Stop');
    cluster.argo('failed');
    await cluster.settle();
    expect(cluster.status()).toMatchObject({ attempt: 2, phase: 'Running' });
  });

  it('continues from what failed attempts have stored', async () => {
    const cluster = aCluster();
    const template = aTemplate();
    const parameters = [
      ...(template.spec.arguments?.parameters ?? []),
      { name: 'continues', value: '' },
    ];
    cluster.store.put({
      ...template,
      spec: { ...template.spec, arguments: { parameters } },
    });
    cluster.store.put(launched());
    await cluster.settle();
    cluster.argo('failed');
    await cluster.settle();
    await runAgain(cluster);
    await cluster.settle();
    const uid = cluster.store.workflows.get(RUN)?.metadata.uid;
    expect(
      cluster.store.workflows.get(SECOND)?.spec.arguments?.parameters,
    ).toContainEqual({ name: 'continues', value: uid });
  });

  it('waits until the last attempt is in the archive', async () => {
    const cluster = aCluster();
    cluster.store.put(launched());
    await cluster.settle();
    cluster.argo('failed');
    await runAgain(cluster);
    await cluster.pass();
    expect(cluster.store.workflows.get(SECOND)).toBeUndefined();
    await cluster.settle();
    expect(cluster.store.workflows.get(SECOND)).toBeDefined();
    const first = await cluster.history.get({
      clusterUid: TEST_PLACE.clusterUid,
      workloadUid: TEST_PLACE.workloadUid,
      attempt: 1,
    });
    expect(first).toMatchObject({ ended: true, requester: 'user:default/ada' });
  });

  it('does not start if somebody changes the spec before', async () => {
    const cluster = await endedCluster();
    await runAgain(cluster);
    const workload = workloadOf(cluster);
    cluster.store.put({
      ...workload,
      spec: { ...workload.spec, objective: 'Buy the shop' },
    });
    await cluster.settle();
    expect(cluster.store.workflows.get(SECOND)).toBeUndefined();
    expect(cluster.condition('Accepted')).toMatchObject({
      status: 'False',
      reason: 'SpecChanged',
    });
    await runAgain(cluster, 3);
    await cluster.settle();
    expect(cluster.status()).toMatchObject({ attempt: 3, phase: 'Running' });
  });

  it('ends the run of a crashed portal before it starts the next attempt', async () => {
    const cluster = aCluster();
    cluster.store.put(launched());
    cluster.store.beforeWrite = write => {
      if (write === 'replaceStatus' && cluster.store.workflows.get(RUN))
        throw new Error('crash');
    };
    await expect(cluster.settle()).rejects.toThrow('crash');
    cluster.store.beforeWrite = () => {};
    const workload = workloadOf(cluster);
    cluster.store.put({ ...workload, spec: { ...workload.spec, attempt: 2 } });
    await cluster.settle();
    expect(cluster.store.workflows.get(SECOND)).toBeUndefined();
    expect(cluster.status()).toMatchObject({ attempt: 1 });
    cluster.argo('succeeded');
    await cluster.settle();
    expect(cluster.store.workflows.get(SECOND)).toBeDefined();
  });
});

describe('an attempt that a person stops', () => {
  it('ends, and says who stopped it', async () => {
    const cluster = await waitingCluster();
    await stop(cluster);
    await cluster.settle();
    expect(cluster.store.workflows.get(RUN)?.spec.shutdown).toBe('Stop');
    cluster.argo('failed');
    await cluster.settle();
    expect(cluster.status()).toMatchObject({
      phase: 'Failed',
      // For the column of kubectl.
      state: 'Stopped',
      message: 'Stopped by user:default/grace',
    });
    expect(cluster.gate()?.state).toBe('Cancelled');
  });

  it('does not go on after an approval that was recorded before', async () => {
    const cluster = await waitingCluster();
    await cluster.decide();
    await cluster.pass();
    expect(cluster.gate()?.resolution?.state).toBe('Approved');
    await stop(cluster);
    await cluster.settle();
    expect(cluster.node()?.phase).toBe('Running');
    expect(cluster.store.workflows.get(RUN)?.spec.shutdown).toBe('Stop');
    expect(cluster.gate()?.resolution).toBeUndefined();
    cluster.argo('failed');
    await cluster.settle();
    expect(cluster.gate()?.state).toBe('Cancelled');
  });

  it('does not go on if the stop arrives while the gate ends', async () => {
    const cluster = await waitingCluster();
    await cluster.decide();
    await cluster.pass();
    const release = cluster.store.workloads.hold();
    await stop(cluster);
    await expect(cluster.pass()).rejects.toThrow(ConflictError);
    release();
    await cluster.settle();
    expect(cluster.node()?.phase).toBe('Running');
  });

  it('does not start if it has not started yet', async () => {
    const cluster = aCluster();
    cluster.store.put(launched());
    await stop(cluster);
    await cluster.settle();
    expect(cluster.store.workflows.get(RUN)).toBeUndefined();
    expect(cluster.condition('Accepted')?.message).toMatch(
      /user:default\/grace stopped attempt 1 before it started/,
    );
    await runAgain(cluster);
    await cluster.settle();
    expect(cluster.status()).toMatchObject({ attempt: 2, phase: 'Running' });
    const records = await cluster.history.listAttempts(TEST_SEALS.scope);
    expect(summarizePreviousAttempts(2, records, TEST_SEALS)).toMatchObject([
      { attempt: 1, state: 'Stopped' },
    ]);
  });

  it('goes on if the portal did not record the stop', async () => {
    const cluster = await waitingCluster();
    const workload = workloadOf(cluster);
    cluster.store.put({
      ...workload,
      status: {
        ...workload.status,
        stopRequest: {
          attempt: 1,
          strategy: 'Terminate',
          by: 'user:default/eve',
          at: AT,
          mac: 'forged',
        },
      },
    });
    await cluster.settle();
    expect(cluster.store.workflows.get(RUN)?.spec.shutdown).toBeUndefined();
    expect(cluster.condition('GateTampered')?.message).toMatch(/stop request/);
  });
});
