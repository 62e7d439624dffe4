import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { launched, waitingCluster } from '../../testUtils/reconcilerHarness';

const says = (verdict: PolicyVerdict['verdict']): PolicyVerdict => ({
  verdict,
  reasons: [{ code: verdict, message: `It says ${verdict}` }],
});

async function gateWith(
  platform: PolicyVerdict['verdict'],
  ownPolicy: () => Promise<PolicyVerdict>,
) {
  const cluster = await waitingCluster(launched(), {
    policy: { engine: 'test', evaluate: async () => says(platform) },
    ownPolicy,
  });
  return cluster;
}

it.each([
  ['allow', 'allow', 'Approved'],
  ['allow', 'review', 'Waiting'],
  ['allow', 'deny', 'Rejected'],
  ['review', 'allow', 'Waiting'],
  ['deny', 'allow', 'Rejected'],
] as const)(
  'the platform says %s and the pipeline %s: the gate is %s',
  async (platform, own, state) => {
    const { gate } = await gateWith(platform, async () => says(own));
    expect(gate()?.state).toBe(state);
  },
);

it.each([
  ['allow', 'Approved'],
  ['review', 'Waiting'],
] as const)(
  'judges an open gate again after a change of the pipeline’s policy, and names the new revision: if the platform says %s, it is %s',
  async (platform, state) => {
    let own = { ...says('review'), revision: 'old' };
    const { gate, clock, settle } = await gateWith(platform, async () => own);
    expect(gate()).toMatchObject({
      state: 'Waiting',
      policy: { verdict: 'review', revision: 'old' },
    });
    own = { ...says('allow'), revision: 'new' };
    await clock.advance(5 * 60_000);
    await settle();
    expect(gate()).toMatchObject({ state, policy: { revision: 'new' } });
  },
);

it('approves nothing while the pipeline’s policy is broken', async () => {
  const { gate, decide, settle, status } = await gateWith('allow', async () => {
    throw new Error('The policy failed: demo.rego, line 3, column 7: oh');
  });
  expect(gate()).toMatchObject({
    state: 'Waiting',
    policy: {
      verdict: 'review',
      reasons: [{ message: expect.stringContaining('line 3, column 7') }],
    },
  });
  await decide();
  await settle();
  expect(gate()?.state).toBe('Waiting');
  expect(status()?.message).toContain(
    'waits for an answer from the policy engine',
  );
});

it.each([
  ['approve', 'Approved'],
  ['reject', 'Rejected'],
] as const)(
  'keeps what the policies saw when people %s, for later trials',
  async (decision, outcome) => {
    const cluster = await gateWith('allow', async () => says('review'));
    expect(await cluster.cases()).toEqual([]);
    await cluster.decide({ decision, comment: 'Because' });
    await cluster.settle();
    expect(cluster.gate()?.state).toBe(outcome);
    expect(await cluster.cases()).toMatchObject([
      {
        outcome,
        byPolicy: false,
        platform: { verdict: 'allow' },
        input: { workload: { name: 'competitors' } },
      },
    ]);
  },
);

it('keeps the gates that the policy ended, and those that nobody decided', async () => {
  const passed = await gateWith('allow', async () => says('allow'));
  expect(await passed.cases()).toMatchObject([
    { outcome: 'Approved', byPolicy: true },
  ]);
  const late = await gateWith('allow', async () => says('review'));
  await late.clock.advance(7 * 86_400_000);
  await late.settle();
  expect(await late.cases()).toMatchObject([
    { outcome: 'TimedOut', byPolicy: false },
  ]);
});
