import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { DOM, proposing } from '../../testUtils/proposing';
import {
  launched,
  RUN,
  waitingCluster,
} from '../../testUtils/reconcilerHarness';

/** What the policy says about one action with these parameters, if it allows everything. */
async function verdictOn(parameters: object) {
  const actions = [
    { id: 'a', title: 'Refund', parameters },
    { id: 'b', title: 'Refund', parameters: { amount: 5 } },
  ];
  const cluster = await proposing(JSON.stringify({ confidence: 1, actions }));
  cluster.says.verdict = 'allow';
  await cluster.clock.advance(10 * 60_000);
  await cluster.settle();
  return cluster.gate()?.policy;
}

it.each([
  [{ amount: null }, 'null'],
  [{ amount: false }, 'false'],
  [{ amount: true }, 'true'],
  [{ tool: 'refund', arguments: { amount: null } }, 'null'],
  [{ refunds: [{ amount: 5 }, { amount: null }] }, 'null'],
])('people decide about an action with %j', async (parameters, amount) => {
  expect(await verdictOn(parameters)).toMatchObject({
    verdict: 'review',
    actionVerdicts: 'ra',
    reasons: [{ message: `The amount is ${amount}, which isn't a number.` }],
  });
});

it.each([{}, { amount: 0 }, { amount: '12' }, { note: null }])(
  'leaves the verdict on %j to the policy',
  async parameters => {
    expect((await verdictOn(parameters))?.verdict).toBe('allow');
  },
);

it('the policy sees amounts as numbers with their currency', async () => {
  const refund = (id: string, amount: unknown) => ({
    id,
    title: 'Refund',
    parameters: { amount, currency: 'eur' },
  });
  const actions = [refund('a', '9000.50'), refund('b', '9,000')];
  const cluster = await proposing(JSON.stringify({ actions }));
  const [input] = cluster.asked;
  expect(input?.actions).toEqual([
    { ...actions[0], amount: { value: 9000.5, currency: 'EUR' } },
    actions[1],
  ]);
  await cluster.decide({
    selection: JSON.stringify({
      edited: { a: { amount: 20, currency: 'EUR' } },
    }),
  });
  await cluster.settle();
  expect(cluster.asked.at(-1)?.actions[0]?.amount).toEqual({
    value: 20,
    currency: 'EUR',
  });
});

it('a person looks at the proposal after one that somebody sent back', async () => {
  const action = { title: 'Refund', parameters: { amount: 5 } };
  const of = (...ids: string[]) =>
    JSON.stringify({ actions: ids.map(id => ({ id, ...action })) });
  const cluster = await proposing(of('a', 'b'));
  await cluster.decide({ decision: 'sendBack', comment: 'Split it' });
  await cluster.settle();
  cluster.write('failed', [[DOM[0] ?? '', 'proposal']]);
  cluster.says.verdict = 'allow';
  cluster.stored.proposal = of('a');
  await cluster.settle();
  const second = { ...RUN, name: 'competitors-2' };
  cluster.write('waiting', [[DOM[0] ?? '', 'proposal']], second);
  await cluster.settle();
  expect(cluster.gate()).toMatchObject({
    state: 'Waiting',
    attempt: 2,
    policy: {
      verdict: 'review',
      reasons: [{ code: 'sent-back' }, { code: 'objected' }],
    },
  });
});

describe('after an update with another policy', () => {
  const says = (
    verdict: PolicyVerdict['verdict'],
    shipped?: string,
  ): PolicyVerdict => ({ verdict, reasons: [], revision: shipped, shipped });

  /** A gate that the first answer left to people. */
  async function updated(
    first: PolicyVerdict,
    now: PolicyVerdict,
    mode: 'Policy' | 'PolicyThenManual' = 'PolicyThenManual',
  ) {
    let answer = first;
    const cluster = await waitingCluster(
      launched({ spec: { approval: { mode } } }),
      { policy: { engine: 'test', evaluate: async () => answer } },
    );
    for (const next of [now, now]) {
      answer = next;
      await cluster.clock.advance(10 * 60_000);
      await cluster.settle();
    }
    return cluster.gate();
  }
  it.each<[string, PolicyVerdict, PolicyVerdict, string]>([
    ['allows nothing', says('review', 'a'), says('allow', 'b'), 'Waiting'],
    ['can deny', says('review', 'a'), says('deny', 'b'), 'Rejected'],
    ['is the same', says('review', 'a'), says('allow', 'a'), 'Approved'],
    [
      'is the own one of the platform',
      says('review'),
      says('allow'),
      'Approved',
    ],
    [
      'is not the recorded one of an older version',
      { ...says('review'), revision: 'a' },
      says('allow', 'b'),
      'Waiting',
    ],
    [
      'has other settings',
      { ...says('review', 'a'), revision: 'a1' },
      { ...says('allow', 'a'), revision: 'a2' },
      'Approved',
    ],
  ])('the policy %s', async (_, first, now, state) => {
    expect((await updated(first, now))?.state).toBe(state);
  });

  it('records no shipped revision for the platform’s own policy', async () => {
    const own = { ...says('review'), revision: 'a' };
    const gate = await updated(own, own);
    expect(gate?.policy).toHaveProperty('revision', 'a');
    expect(gate?.policy).not.toHaveProperty('shipped');
  });

  it('allows nothing after a verdict that could not be counted', async () => {
    const actions = [{ id: 'a', title: 'Refund' }];
    const cluster = await proposing(JSON.stringify({ actions }), DOM, 1, {
      mode: 'PolicyThenManual',
    });
    const evaluate = jest.spyOn(cluster.ports.policy, 'evaluate');
    const answer = async (verdict: PolicyVerdict) => {
      evaluate.mockResolvedValue(verdict);
      await cluster.clock.advance(10 * 60_000);
      await cluster.settle();
    };
    await answer({ ...says('review'), revision: 'own' });

    const record = jest
      .spyOn(cluster.ports.autoApprovals, 'record')
      .mockRejectedValue(new Error('The database is down'));
    await answer({ ...says('allow'), revision: 'own' });
    expect(cluster.gate()?.policy?.reasons?.[0]?.message).toMatch(/is down/);

    record.mockRestore();
    await answer(says('allow', 'b'));
    expect(cluster.gate()?.state).toBe('Waiting');
  });

  it('still decides where people have no vote', async () => {
    const gate = await updated(
      says('review', 'a'),
      says('allow', 'b'),
      'Policy',
    );
    expect(gate?.state).toBe('Approved');
  });
});
