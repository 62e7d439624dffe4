import { reconcile } from '../../reconciler/reconcile';
import { startPipeline } from '../../wiring/__testUtils__/startPipeline';
import { openTestDatabase } from '../../../testUtils/openTestDatabase';

const TASKS = [
  { name: 'propose', proposes: true },
  { name: 'gate', gate: true, after: ['propose'] },
];

let portal: Awaited<ReturnType<typeof startPipeline>>;
beforeEach(async () => {
  portal = await startPipeline(openTestDatabase());
  portal.policy.verdict = 'allow';
  portal.policy.actions = [{ id: 'flagged', verdict: 'review', reasons: [] }];
  portal.policy.autoApprovalLimits = { amountPerDay: { EUR: 500 } };
});
afterEach(() => portal.api.stop());

/** Both wait for one flagged action, and show 495 EUR as allowed. */
async function openTwoGates(approval = {}) {
  const launch = (order: number) =>
    portal.launch(
      TASKS,
      ['allowed', 'flagged'].map(id => ({
        id,
        title: 'Refund',
        parameters: { amount: 495, currency: 'EUR', order, id },
      })),
      approval,
    );
  const runs = [launch(1), launch(2)] as const;
  await portal.settle();
  return runs;
}

it('gives a limit to one of two gates that are approved at once, and asks again at the other', async () => {
  const runs = await openTwoGates();
  for (const run of runs) expect(await run.decide('gate')).toBe(201);
  const { signal } = new AbortController();
  await Promise.all(
    runs.map(({ name }) =>
      reconcile(portal.ports, { namespace: 'demo', name }, signal),
    ),
  );
  await portal.settle();
  const states = runs.map(run => run.gate('gate')?.state);
  expect([...states].sort()).toEqual(['Approved', 'Waiting']);
  const late = runs[states[0] === 'Waiting' ? 0 : 1];
  expect((await late.dossier('gate')).gate).toMatchObject({
    policy: { actionVerdicts: 'rr', reasons: [{ code: 'daily-limit' }] },
    given: [],
    outdated: ['user:default/grace'],
    viewer: { mayDecide: true },
  });
  expect((await late.answer()).state).toBe('Waiting');

  expect(await late.decide('gate', { comment: 'Checked both' })).toBe(201);
  await portal.settle();
  expect(late.gate('gate')?.resolution).toMatchObject({
    state: 'Approved',
    comment: 'Checked both',
  });
  expect(await portal.api.services.db('rule_passes').pluck('amount')).toEqual([
    '495',
  ]);
});

it.each(['approve', 'reject'] as const)(
  'refuses the approval of a client that loaded the gate before the limit was reached, and then lets it %s',
  async decision => {
    const [first, second] = await openTwoGates();
    const load = async () => (await second.dossier('gate')).gate.evidenceDigest;
    const before = await load();
    // An evaluation without verdicts must not make the gate forget what it showed.
    const outage = jest
      .spyOn(portal.ports.policy, 'evaluate')
      .mockRejectedValue(new Error('down'));
    await portal.settle();
    expect(second.gate('gate')?.policy?.actionVerdicts).toBeUndefined();
    outage.mockRestore();
    await first.decide('gate');
    await portal.settle();
    expect(await second.decide('gate', { evidenceDigest: before })).toBe(409);

    const evidenceDigest = decision === 'approve' ? await load() : before;
    expect(
      await second.decide('gate', {
        decision,
        evidenceDigest,
        comment: 'Seen',
      }),
    ).toBe(201);
    await portal.settle();
    expect(second.gate('gate')?.state).toBe(
      decision === 'approve' ? 'Approved' : 'Rejected',
    );
    expect(await load()).toBe(before);
  },
);

it.each([
  ['PolicyThenManual', 'Waiting'],
  ['Manual', 'Approved'],
])(
  'in the mode %s, is %s if the policy flags an action after the vote',
  async (mode, state) => {
    const [run] = await openTwoGates({ mode });
    await run.decide('gate');
    portal.policy.verdict = 'review';
    await portal.settle();
    expect(run.gate('gate')?.state).toBe(state);
  },
);
