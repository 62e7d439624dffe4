import { setTimeout as sleep } from 'node:timers/promises';
import { createMockDirectory } from '@backstage/backend-test-utils';
import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  createGateFixture,
  REFUND,
  type GateFixture,
} from './__testUtils__/createGateFixture';

const NAME = 'refund';
const POLICY_PATH = '/pipelines/embedded/demo/visual-analysis-template/policy';
const ALLOW: PolicyVerdict = { verdict: 'allow', reasons: [] };
const REASONS = [{ code: 'much', message: 'Too much.' }];
const directory = createMockDirectory();

let verdict: PolicyVerdict;
let fixture: GateFixture;
beforeEach(() => {
  verdict = { verdict: 'review', reasons: REASONS };
  fixture = createGateFixture({
    engine: 'test',
    evaluate: async () => verdict,
  });
});
afterEach(() => fixture.stop());

const getNodePhase = () =>
  fixture.store.workflows.list()[0]?.status?.nodes?.[`${NAME}-1-review`]?.phase;

function replaceEvidence(): void {
  const { objects } = fixture.bucket;
  for (const key of objects.keys())
    if (key.endsWith('order.txt')) objects.set(key, Buffer.from('Delivered'));
}

async function countReconciles(seconds: number): Promise<number> {
  const before = fixture.seen.reconciles;
  await fixture.wait(seconds);
  return fixture.seen.reconciles - before;
}

describe('the leader notices', () => {
  async function startFollower() {
    const follower = await fixture.startReplica();
    await fixture.settle();
    expect(follower.controllers.health()).toMatchObject([{ leading: false }]);
    return follower;
  }

  /** The replica that took the approval is gone, and so are the credentials. */
  async function pauseAction() {
    await fixture.startReplica();
    await fixture.openGates([NAME], { actions: [{ use: REFUND.id }] });
    const gone = await startFollower();
    await fixture.approve(gone, NAME);
    await fixture.stopReplica(gone);
    await fixture.wait(60);
    expect(await countReconciles(60)).toBeLessThanOrEqual(2);
    expect(fixture.seen.invoked).toBe(0);
    return startFollower();
  }

  it('within a second that another replica has saved a policy', async () => {
    await fixture.startReplica();
    await fixture.openGates([NAME]);
    const follower = await startFollower();
    const { version } = await fixture.send(follower, 'GET', POLICY_PATH);
    const text = `package agent_workloads.gate\ndecision := ${JSON.stringify({
      verdict: 'deny',
      reasons: REASONS,
    })}`;
    await fixture.send(follower, 'PUT', POLICY_PATH, {
      text,
      tests: '',
      version,
    });
    await fixture.wait(1);
    expect(fixture.getGate(NAME).state).toBe('Rejected');
    expect(await fixture.db('wake_ups')).toEqual([]);
  }, 120_000);

  it('within seconds that another replica has continued and run an action', async () => {
    await fixture.continueActions(await pauseAction(), NAME);
    await fixture.wait(2);
    expect([fixture.seen.invoked, getNodePhase()]).toEqual([1, 'Succeeded']);
  });

  it('evidence that changed before Continue, and no action starts', async () => {
    const follower = await pauseAction();
    replaceEvidence();
    await fixture.continueActions(follower, NAME);
    await fixture.wait(75);
    expect(fixture.seen.invoked).toBe(0);
    expect(fixture.store.workloads.list()[0]?.status?.message).toContain(
      "Failed to start it: The gate's evidence has changed",
    );
  });

  it('within five minutes what no wake-up has told it', async () => {
    const follower = await pauseAction();
    jest
      .spyOn(follower.services.execution.wakeUps, 'addForGate')
      .mockResolvedValue();
    await fixture.continueActions(follower, NAME);
    await fixture.wait(2);
    expect([fixture.seen.invoked, getNodePhase()]).toEqual([1, 'Running']);
    await fixture.wait(298);
    expect(getNodePhase()).toBe('Succeeded');
  });

  it("before its timer that the platform's policy file has changed", async () => {
    directory.setContent({ 'gate.rego': '# Before' });
    const file = directory.resolve('gate.rego');
    await fixture.startReplica({ config: { policy: { file } } });
    await fixture.openGates([NAME]);
    verdict = ALLOW;
    expect(await countReconciles(60)).toBe(0);
    directory.setContent({ 'gate.rego': '# After' });
    // The fake clock doesn't wait for the disk.
    await fixture.wait(200);
    expect(getNodePhase()).toBe('Succeeded');
  });
});

describe('a waiting gate', () => {
  async function openGate() {
    const leader = await fixture.startReplica({
      config: { approvals: { withoutPeople: { actions: [REFUND.id] } } },
    });
    await fixture.openGates([NAME], {
      actions: [{ use: REFUND.id, independent: true }, { id: 'other' }],
    });
    return leader;
  }

  it('asks the policy every five minutes, and reads its evidence once an hour @exhaustive', async () => {
    await openGate();
    // The notifier reads the proposal too, in a queue of its own.
    while ((await fixture.db('notices')).length === 0) await sleep(1);
    const { s3, policy } = fixture.calls;
    replaceEvidence();
    await fixture.wait(3_599);
    expect(fixture.calls).toMatchObject({ s3, policy: policy + 11 });
    await fixture.wait(1);
    expect(fixture.getGate(NAME).evidenceChanged).toBe(true);
  }, 120_000);

  describe.each<[string, PolicyVerdict]>([
    ['everything', ALLOW],
    [
      'everything within a limit',
      { ...ALLOW, autoApprovalLimits: { actionsPerDay: 5 } },
    ],
    [
      'an early action',
      {
        ...ALLOW,
        actions: [{ id: 'other', verdict: 'review', reasons: REASONS }],
      },
    ],
  ])('whose policy comes to allow %s', (_what, allowed) => {
    it('acts on that within five minutes', async () => {
      await openGate();
      verdict = allowed;
      await fixture.wait(301);
      expect(fixture.seen.invoked).toBe(1);
      expect(await fixture.db('rule_passes')).not.toEqual([]);
      await fixture.wait(2);
      const { s3 } = fixture.calls;
      await fixture.wait(300);
      expect(fixture.calls.s3).toBe(s3);
    });

    it('seals the evidence first if that is its first verdict', async () => {
      verdict = allowed;
      const isSealed: boolean[] = [];
      fixture.db.on('query', ({ sql }: { sql: string }) => {
        if (/^insert into .(rule_passes|portal_actions)/.test(sql))
          isSealed.push(
            Boolean(fixture.store.workloads.list()[0]?.status?.gates?.length),
          );
      });
      await openGate();
      expect(new Set(isSealed)).toEqual(new Set([true]));
    });

    it('reserves and queues nothing if the evidence has changed', async () => {
      await openGate();
      verdict = allowed;
      replaceEvidence();
      await fixture.wait(301);
      expect(fixture.getGate(NAME)).toMatchObject({
        state: 'Waiting',
        evidenceChanged: true,
      });
      expect(await fixture.db('rule_passes')).toEqual([]);
      expect(await fixture.db('portal_actions')).toEqual([]);
    });
  });

  it.each([
    ['evidence', replaceEvidence],
    ['policy', () => (verdict = { verdict: 'deny', reasons: REASONS })],
  ])(
    'is not approved if its %s changes as a vote is stored',
    async (_what, change) => {
      const leader = await openGate();
      fixture.store.beforeWrite = change;
      await fixture.approve(leader, NAME);
      await fixture.wait(2);
      expect(fixture.getGate(NAME).resolution?.state).not.toBe('Approved');
      expect(await fixture.db('portal_actions')).toEqual([]);
    },
  );

  it('is not auto-approved under a stop that the leader has not polled', async () => {
    const leader = await openGate();
    leader.services.stops.stop();
    const other = await fixture.startReplica();
    await other.services.stops.save({
      id: 'stop',
      scope: {},
      reason: 'Wrong amounts',
      by: 'user:default/grace',
      at: fixture.clock.now().toISOString(),
    });
    verdict = ALLOW;
    await fixture.wait(301);
    expect(leader.services.stops.list()).toHaveLength(1);
    expect(fixture.getGate(NAME).resolution).toBeUndefined();
    expect(await countReconciles(60)).toBe(0);
  });
});
