import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  PROPOSE,
  REFUNDS,
  REVIEW,
  startStops,
} from '../../features/emergencyStop/__testUtils__/startStops';
import { openTestDatabase } from '../../testUtils/openTestDatabase';

const MAIL = { id: 'mail', title: 'The client sends a mail' };
const FREEZE = [{ code: 'freeze', message: 'Change freeze.' }];
const heldFor = (why: string) => ({
  state: 'Approved',
  isHeld: true,
  mayProceed: false,
  actions: [],
  message: expect.stringContaining(why),
});

let portal: Awaited<ReturnType<typeof startStops>>;
beforeEach(async () => {
  portal = await startStops(openTestDatabase());
});
afterEach(() => portal.api.stop());

const deny = (...ids: string[]) => {
  portal.policy.actions = ids.map(id => ({
    id,
    verdict: 'deny',
    reasons: FREEZE,
  }));
};
const spyOnPolicy = () => jest.spyOn(portal.api.services.policy, 'evaluate');

async function approve(actions: ProposedAction[], decision = {}) {
  const run = portal.launch([PROPOSE, REVIEW], actions);
  await portal.settle();
  await run.decide('review', decision);
  await portal.settle();
  return run;
}

async function autoApprove() {
  const run = portal.launch([PROPOSE, REVIEW], [MAIL]);
  await portal.settle();
  expect(run.gate('review')?.resolution?.by).toEqual(['policy']);
  return run;
}

function changePipeline(change: object) {
  for (const { metadata, ...template } of portal.store.templates.list())
    portal.store.put({ ...template, metadata: { ...metadata, ...change } });
}

async function stopAndRelease() {
  const { body: stop } = await portal.pull();
  await portal.wait();
  await portal.release(stop.id);
}

describe('after a release', () => {
  it('holds an approval only while the policy denies it, and changes no record', async () => {
    const run = await approve([MAIL]);
    const [answer, gate] = [await run.answer(), run.gate('review')];
    deny('mail');
    expect(await run.answer()).toMatchObject({ mayProceed: true });
    await stopAndRelease();
    expect(await run.answer()).toMatchObject(heldFor('Change freeze.'));
    deny();
    expect(await run.answer()).toEqual(answer);
    expect(run.gate('review')).toEqual(gate);
  });

  it('shows the policy only what was approved, at the current time', async () => {
    const run = await approve([MAIL, { id: 'call', title: 'Call' }], {
      selection: { excluded: ['call'] },
    });
    await stopAndRelease();
    const evaluate = spyOnPolicy();
    await run.answer();
    expect(evaluate.mock.lastCall?.[0]).toMatchObject({
      actions: [MAIL],
      now: { iso: portal.clock.now().toISOString() },
    });
  });

  it('holds an approval while the policy is unavailable', async () => {
    const run = await approve([MAIL]);
    await stopAndRelease();
    spyOnPolicy().mockRejectedValue(new Error('OPA is down'));
    expect(await run.answer()).toMatchObject(heldFor('OPA is down'));
  });

  it('holds only an auto-approval after an error in a policy', async () => {
    const reviewed = await approve([MAIL]);
    portal.policy.verdict = 'allow';
    const unseen = await autoApprove();
    await stopAndRelease();
    spyOnPolicy().mockResolvedValue({
      verdict: 'review',
      reasons: [{ code: 'policy-error', message: 'Line 7 failed.' }],
    });
    expect(await unseen.answer()).toMatchObject(heldFor('Line 7 failed.'));
    expect(await reviewed.answer()).toMatchObject({ mayProceed: true });
  });

  it('holds only an auto-approval while the policy asks for a person', async () => {
    const reviewed = await approve([MAIL]);
    portal.policy.verdict = 'allow';
    const unseen = await autoApprove();
    portal.policy.actions = [
      { id: 'mail', verdict: 'review', reasons: FREEZE },
    ];
    expect(await unseen.answer()).toMatchObject({ mayProceed: true });
    await stopAndRelease();
    expect(await unseen.answer()).toMatchObject(
      heldFor('Change freeze. To go on, make a new request'),
    );
    expect(await reviewed.answer()).toMatchObject({ mayProceed: true });
    portal.policy.actions = [];
    portal.policy.autoApprovalLimits = { actionsPerDay: 0 };
    expect(await unseen.answer()).toMatchObject({ mayProceed: true });
  });

  it("frees an auto-approval only if one of today's rules covers it, even at the rule's daily limit", async () => {
    spyOnPolicy().mockResolvedValue({
      verdict: 'review',
      reasons: FREEZE,
      teamsMayOverrule: { reasons: ['freeze'], actionsPerDay: 1 },
    });
    const saveRule = (actions: string[], since: string) =>
      jest.spyOn(portal.ports.pipelinePolicies, 'evaluate').mockResolvedValue({
        verdict: 'allow',
        reasons: [],
        rules: [
          {
            name: 'mails',
            actions,
            actionsPerDay: 1,
            origin: { people: [], since },
          },
        ],
      });
    saveRule(['mail'], '2026-01-01T00:00:00Z');
    const run = await autoApprove();
    await stopAndRelease();
    const now = portal.clock.now().toISOString();
    saveRule([], now);
    expect(await run.answer()).toMatchObject(heldFor('asks for a person'));
    saveRule(['mail'], now);
    expect(await run.answer()).toMatchObject({ mayProceed: true });
    jest
      .spyOn(portal.api.services.autoApprovals.spotChecks, 'listPaused')
      .mockResolvedValue(new Map([['mails', 'another gate']]));
    expect(await run.answer()).toMatchObject(heldFor('asks for a person'));
  });

  it('holds an auto-approval of an action that somebody has rejected since', async () => {
    const other = portal.launch([PROPOSE, REVIEW], [MAIL], { mode: 'Manual' });
    portal.policy.verdict = 'allow';
    const run = await autoApprove();
    await other.decide('review', { decision: 'reject', comment: 'No' });
    await portal.settle();
    await stopAndRelease();
    expect(await run.answer()).toMatchObject(heldFor('someone objected'));
  });

  it('holds an auto-approval whose steps no longer count as approved before', async () => {
    spyOnPolicy().mockImplementation(async ({ pipeline }) => ({
      verdict: pipeline.approvedBefore ? 'allow' : 'review',
      reasons: [],
    }));
    const hasApproved = jest
      .spyOn(portal.api.services.gateEvaluations, 'hasApproved')
      .mockResolvedValue(true);
    const run = await autoApprove();
    await stopAndRelease();
    expect(await run.answer()).toMatchObject({ mayProceed: true });
    hasApproved.mockResolvedValue(false);
    expect(await run.answer()).toMatchObject(heldFor('asks for a person'));
  });

  it('looks up earlier approvals by the digest that the policy was asked with, which has no images', async () => {
    const { gateEvaluations } = portal.api.services;
    portal.policy.verdict = 'allow';
    const hasApproved = jest.spyOn(gateEvaluations, 'hasApproved');
    const run = await autoApprove();
    const [, , digest] = hasApproved.mock.calls[0] ?? [];
    expect(digest).toEqual(expect.any(String));
    expect(digest).not.toBe(run.gate('review')?.pipelineDigest);
    hasApproved.mockClear();
    await stopAndRelease();
    await run.answer();
    expect(new Set(hasApproved.mock.calls.map(call => call[2]))).toEqual(
      new Set([digest]),
    );
  });

  it("holds an auto-approval whose model's isolation can no longer be shown", async () => {
    portal.policy.verdict = 'allow';
    const run = await autoApprove();
    const { gateEvaluations } = portal.api.services;
    const recorded = await gateEvaluations.getRecorded(
      Object(run.gate('review')),
    );
    jest.spyOn(gateEvaluations, 'getRecorded').mockResolvedValue({
      input: Object({ ...recorded?.input, modelReadsInternet: false }),
      isolated: { createdAt: portal.clock.now().toISOString(), steps: [] },
    });
    spyOnPolicy().mockImplementation(async ({ modelReadsInternet }) => ({
      verdict: modelReadsInternet ? 'review' : 'allow',
      reasons: [],
    }));
    await stopAndRelease();
    expect(await run.answer()).toMatchObject({ mayProceed: true });
    jest
      .spyOn(portal.store.network, 'readNamespace')
      .mockRejectedValueOnce(new Error('Forbidden'));
    expect(await run.answer()).toMatchObject(heldFor('asks for a person'));
  });

  it.each([
    ['gone', undefined],
    ['being deleted', { deletionTimestamp: '2027-01-01T00:00:00Z' }],
    ['created again', { creationTimestamp: '2027-01-01T00:00:00Z' }],
  ])('holds an approval whose namespace is %s', async (_name, change) => {
    const run = await approve([MAIL]);
    const { network } = portal.store;
    const before = await network.readNamespace('demo');
    network.readNamespace = async () =>
      before && change && { metadata: { ...before.metadata, ...change } };
    expect(await run.answer()).toMatchObject({ mayProceed: true });
    await stopAndRelease();
    expect(await run.answer()).toMatchObject(
      heldFor('The environment demo was removed'),
    );
  });

  it.each([
    [
      'gone',
      () =>
        jest.spyOn(portal.store.templates, 'get').mockReturnValue(undefined),
    ],
    [
      'created again',
      () => changePipeline({ creationTimestamp: '2027-01-01T00:00:00Z' }),
    ],
  ])('holds an approval whose pipeline is %s', async (_name, remove) => {
    const run = await approve([MAIL]);
    await stopAndRelease();
    remove();
    expect(await run.answer()).toMatchObject(
      heldFor('The pipeline visual-analysis-template was removed'),
    );
  });

  it.each(['{"mode":"Manual"}', '{"threshold":"1.00"}', 'unreadable'])(
    'holds an auto-approval under the new floor %s',
    async floor => {
      spyOnPolicy().mockImplementation(async ({ gate }) => ({
        verdict: gate.terms.threshold === '1.00' ? 'review' : 'allow',
        reasons: [],
      }));
      const run = await autoApprove();
      await stopAndRelease();
      changePipeline({
        annotations: { 'agent-workloads.io/approval-floor': floor },
      });
      expect(await run.answer()).toMatchObject(heldFor('asks for a person'));
    },
  );

  it('frees an approval whose pipeline was created again while the gate waited', async () => {
    const run = portal.launch([PROPOSE, REVIEW], [MAIL]);
    await portal.settle();
    await portal.wait();
    changePipeline({ creationTimestamp: portal.clock.now().toISOString() });
    await run.decide('review');
    await portal.settle();
    await stopAndRelease();
    expect(await run.answer()).toMatchObject({ mayProceed: true });
  });

  it('keeps the input of a gate whose ending was not recorded, and holds one without any', async () => {
    const { gateEvaluations, db } = portal.api.services;
    jest.spyOn(gateEvaluations, 'add').mockRejectedValue(new Error('killed'));
    const run = await approve([MAIL]);
    await stopAndRelease();
    expect(await run.answer()).toMatchObject({ mayProceed: true });
    await db('gate_cases').delete();
    expect(await run.answer()).toMatchObject(heldFor('Ask for a new approval'));
  });

  it('sees a stop that is stored during the evaluation', async () => {
    const run = await approve([MAIL]);
    await stopAndRelease();
    spyOnPolicy().mockImplementation(async () => {
      await portal.pull();
      return { verdict: 'allow', reasons: [] };
    });
    expect(await run.answer()).toMatchObject(heldFor('Emergency stop'));
  });

  it('leaves alone what the backend has carried out', async () => {
    const run = await approve(REFUNDS);
    await stopAndRelease();
    portal.policy.verdict = 'deny';
    expect(await run.answer()).toMatchObject({ mayProceed: true });
  });
});

it('refuses Continue while the policy denies a remaining action', async () => {
  portal.invoke.mockResolvedValueOnce({ kind: 'failed', message: 'No funds' });
  const run = await approve(REFUNDS);
  deny('refund-200');
  expect(await run.continue('review')).toBe(409);
  await portal.settle();
  expect(portal.invoke).toHaveBeenCalledTimes(1);

  deny('refund-100');
  expect(await run.continue('review')).toBeLessThan(300);
  await portal.settle();
  expect(portal.invoke).toHaveBeenCalledTimes(2);
});

it('refuses Continue of an auto-approval while the policy asks for people', async () => {
  portal.invoke.mockResolvedValueOnce({ kind: 'failed', message: 'No funds' });
  portal.policy.verdict = 'allow';
  const run = portal.launch([PROPOSE, REVIEW], REFUNDS);
  await portal.settle();
  expect(run.gate('review')?.resolution?.by).toEqual(['policy']);
  portal.policy.verdict = 'review';
  expect(await run.continue('review')).toBe(409);
  portal.policy.verdict = 'allow';
  expect(await run.continue('review')).toBeLessThan(300);
});
