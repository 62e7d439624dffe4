import { launched, waitingCluster } from '../../testUtils/reconcilerHarness';

const MINUTE = 60_000;
const BOARD = 'group:default/board';
const escalating = (requiredApprovals = 1) =>
  launched({
    spec: {
      approval: {
        approvers: ['group:default/risk'],
        requiredApprovals,
        onTimeout: 'Escalate',
        escalateTo: [BOARD],
      },
    },
  });

async function escalated() {
  const cluster = await waitingCluster(escalating());
  await cluster.expire();
  return cluster;
}

it('lets more people decide after the first deadline, and gives them as much time', async () => {
  const cluster = await escalated();
  expect(cluster.gate()).toMatchObject({
    state: 'Waiting',
    escalation: {
      at: '2026-11-23T12:35:00Z',
      deadline: '2026-11-23T13:05:00Z',
    },
  });
  expect(cluster.status()?.message).toContain(BOARD);
  await cluster.decide({ at: cluster.clock.now().toISOString() });
  await cluster.settle();
  expect(cluster.gate()?.state).toBe('Approved');
});

it('escalates once, and rejects at the second deadline: time alone approves nothing', async () => {
  const cluster = await escalated();
  const { escalation } = cluster.gate() ?? {};
  await cluster.clock.advance(20 * MINUTE);
  await cluster.settle();
  expect(cluster.gate()).toMatchObject({ state: 'Waiting', escalation });
  await cluster.expire();
  expect(cluster.gate()?.state).toBe('TimedOut');
});

it('gives the people their whole time if the portal was down at both deadlines', async () => {
  const cluster = await waitingCluster(escalating());
  await cluster.clock.advance(24 * 60 * MINUTE);
  await cluster.settle();
  expect(cluster.gate()).toMatchObject({
    state: 'Waiting',
    escalation: { deadline: '2026-11-24T12:30:00Z' },
  });
});

it('keeps the approvals from before', async () => {
  const cluster = await waitingCluster(escalating(2));
  await cluster.decide({ at: cluster.clock.now().toISOString() });
  await cluster.expire();
  const by = 'user:default/chair';
  await cluster.decide({ by, at: cluster.clock.now().toISOString() });
  await cluster.settle();
  expect(cluster.gate()).toMatchObject({
    state: 'Approved',
    resolution: { by: ['user:default/grace', by] },
  });
});

it('ignores an escalation that the portal did not record', async () => {
  const cluster = await waitingCluster(escalating());
  const workload = cluster.store.workloads.get({
    namespace: 'demo',
    name: 'competitors',
  });
  const gate = cluster.gate();
  if (!workload || !gate) throw new Error('there is no gate');
  const escalation = {
    at: '2026-11-23T12:05:00Z',
    deadline: '2027-11-23T12:05:00Z',
    mac: 'forged',
  };
  const gates = [{ ...gate, escalation }];
  await cluster.store.replaceStatus(workload, { ...workload.status, gates });
  await cluster.settle();
  expect(cluster.gate()?.escalation).toBeUndefined();
  expect(cluster.condition('GateTampered')?.message).toContain('escalation');
});

it('needs an approval by a member of each group that must take part', async () => {
  const legal = 'group:default/legal';
  const cluster = await waitingCluster(
    launched({
      spec: {
        approval: {
          approvers: ['group:default/risk'],
          mustInclude: [legal],
        },
      },
    }),
  );
  expect(cluster.gate()?.terms.approvers).toEqual([
    'group:default/risk',
    legal,
  ]);
  await cluster.decide();
  await cluster.settle();
  expect(cluster.gate()?.state).toBe('Waiting');
  expect(cluster.status()?.message).toContain(`an approval from ${legal}`);
  await cluster.decide({ by: 'user:default/joan', groups: [legal] });
  await cluster.settle();
  expect(cluster.gate()?.state).toBe('Approved');
});
