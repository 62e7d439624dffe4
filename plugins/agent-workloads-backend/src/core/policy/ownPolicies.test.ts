import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { FakeClock, InMemoryClusterStore } from '../../testUtils';
import type { GateEvaluation } from './GateEvaluationStore';
import { PipelinePolicies } from './PipelinePolicies';
import { RegoEngine, type PolicyText } from './RegoEngine';
import { replayPolicy } from '../../features/policies/replayPolicy';
import { runTests } from '../../features/policies/runTests';

// A busy machine may need seconds to start a thread.

const rego = new RegoEngine({ timeoutMs: 30_000 });
afterAll(() => rego.stop());
const { signal } = new AbortController();

const limit = (amount: number) => ({
  name: 'refunds.rego',
  text: `package agent_workloads.gate

too_much contains one.id if {
	some one in input.actions
	one.parameters.amount > ${amount}
}

decision := {"verdict": "allow", "reasons": [], "actions": [verdict |
	some id in too_much
	verdict := {"id": id, "verdict": "review", "reasons": [{"code": "amount", "message": "It is much"}]}
]}`,
});

function aCase(
  amount: number,
  outcome: GateEvaluation['outcome'],
  { mode = 'PolicyThenManual', byPolicy = false, count = 1 } = {},
): GateEvaluation {
  const actions = Array.from({ length: count }, (_, place) => ({
    id: `T-${place}`,
    title: 'Refund',
    parameters: { amount },
  }));
  return {
    workflowUid: 'uid',
    nodeId: 'gate',
    openedAt: '2026-11-01T12:00:00Z',
    by: ['user:default/grace'],
    rule: 'amount',
    at: '2026-12-01T12:00:00Z',
    outcome,
    byPolicy,
    pipelineDigest: 'sha256:1',
    input: {
      workload: { name: `refund-${amount}` },
      gate: { name: 'gate', attempt: 1, terms: { mode } },
      actions,
    } as unknown as PolicyInput,
    platform: { verdict: 'allow', reasons: [] },
  };
}

async function* pagesOf(...pages: GateEvaluation[][]) {
  yield* pages;
}

it('does not let an endless policy delay other environments', async () => {
  const endless = `package agent_workloads.gate
n := numbers.range(1, 10000)
decision := {"verdict": "allow"} if count([1 | n[_] + n[_] + n[_] < 0]) == 0`;
  const store = new InMemoryClusterStore();
  await store.changePolicies('bad', { 'refunds.rego': endless }, '');
  const { text } = limit(100);
  await store.changePolicies('good', { 'refunds.rego': text }, '');
  const policies = new PipelinePolicies({
    policyHolds: { isHeld: async () => false },
    policyChanges: { getLatest: async () => undefined },
    store,
    orphanedPolicies: { findPossiblePredecessors: async () => [] },
    openEngine: () => new RegoEngine({ timeoutMs: 3_000 }),
    clock: new FakeClock(),
  });
  const { input } = aCase(20, 'Approved');
  const ask = (namespace: string) =>
    policies.evaluate({ namespace, pipeline: 'refunds' }, input, { signal });
  const bad = ask('bad').catch((error: Error) => error.message);
  expect(await ask('good')).toMatchObject({ verdict: 'allow' });
  expect(await ask('none')).toBeUndefined();
  expect(await bad).toContain('did not answer within 3000 ms');
  await policies.stop();
});

it('shares an idle thread between environments', async () => {
  const store = new InMemoryClusterStore();
  const openEngine = jest.fn(() => rego);
  const policies = new PipelinePolicies({
    policyHolds: { isHeld: async () => false },
    policyChanges: { getLatest: async () => undefined },
    orphanedPolicies: { findPossiblePredecessors: async () => [] },
    store,
    openEngine,
    clock: new FakeClock(),
  });
  const { input } = aCase(20, 'Approved');
  for (const [namespace, max, flagged] of [
    ['a', 100, 0],
    ['b', 10, 1],
    ['a', 100, 0],
  ] as const) {
    const { version } = await store.readPolicies(namespace);
    await store.changePolicies(
      namespace,
      { 'refunds.rego': limit(max).text },
      version,
    );
    const verdict = await policies.evaluate(
      { namespace, pipeline: 'refunds' },
      input,
      { signal },
    );
    expect(verdict?.actions).toHaveLength(flagged);
  }
  expect(openEngine).toHaveBeenCalledTimes(1);
});

it('gives no verdict while the portal can not read the policy', async () => {
  const store = new InMemoryClusterStore();
  const unreadable = { 'refunds.rego': 'it is not UTF-8' };
  store.policies.set('demo', { files: {}, unreadable, version: '1' });
  const policies = new PipelinePolicies({
    policyHolds: { isHeld: async () => false },
    policyChanges: { getLatest: async () => undefined },
    store,
    orphanedPolicies: { findPossiblePredecessors: async () => [] },
    openEngine: () => new RegoEngine({ timeoutMs: 10_000 }),
    clock: new FakeClock(),
  });
  const { input } = aCase(900, 'Approved');
  await expect(
    policies.evaluate({ namespace: 'demo', pipeline: 'refunds' }, input, {
      signal,
    }),
  ).rejects.toThrow("Can't read refunds.rego: it is not UTF-8");
});

describe('replay', () => {
  it('says which past gates would have passed automatically, and how people had decided there', async () => {
    const past = pagesOf(
      [aCase(20, 'Approved'), aCase(40, 'Rejected'), aCase(900, 'Approved')],
      [aCase(20, 'Approved', { mode: 'Manual' })],
    );
    const result = await replayPolicy(rego, limit(100), past, signal);
    expect(result).toEqual({
      gates: 4,
      automatic: 0,
      verdicts: {
        allow: { Approved: 1, Rejected: 1, TimedOut: 0 },
        review: { Approved: 2, Rejected: 0, TimedOut: 0 },
        deny: { Approved: 0, Rejected: 0, TimedOut: 0 },
      },
      changed: [
        expect.objectContaining({ workload: 'refund-20', verdict: 'allow' }),
        expect.objectContaining({ workload: 'refund-40', outcome: 'Rejected' }),
      ],
      waiting: [
        expect.objectContaining({
          source: 'pipeline',
          code: 'amount',
          count: 1,
        }),
        expect.objectContaining({ source: 'portal', code: 'manual', count: 1 }),
      ],
    });
  });

  it('names the gates that people would have to decide', async () => {
    const past = pagesOf([aCase(40, 'Approved', { byPolicy: true })]);
    const result = await replayPolicy(rego, limit(10), past, signal);
    expect(result).toMatchObject({
      automatic: 1,
      changed: [{ verdict: 'review', nodeId: 'gate', reasons: ['It is much'] }],
    });
  });

  it('never lets a policy pass what the platform does not allow', async () => {
    const platform = { verdict: 'deny' as const, reasons: [] };
    const past = pagesOf([{ ...aCase(20, 'Rejected'), platform }]);
    const { verdicts } = await replayPolicy(rego, limit(100), past, signal);
    expect(verdicts.deny.Rejected).toBe(1);
  });

  it('judges gates with 1,000 actions @exhaustive', async () => {
    const large = Array.from({ length: 10 }, () =>
      aCase(900, 'Approved', { count: 1000 }),
    );
    const result = await replayPolicy(rego, limit(100), pagesOf(large), signal);
    expect(result.verdicts.review.Approved).toBe(10);
  });
});

const EXAMPLES = join(__dirname, '../../../../../examples/policies');
const examples = readdirSync(EXAMPLES).flatMap(
  file => /^(.+)_test\.rego$/.exec(file)?.[1] ?? [],
);

it.each(examples)('the example %s passes its tests', async name => {
  const [policy, tests] = [`${name}.rego`, `${name}_test.rego`].map(file => ({
    name: file,
    text: readFileSync(join(EXAMPLES, file), 'utf8'),
  })) as [PolicyText, PolicyText];
  const results = await runTests(rego, policy, tests, signal);
  expect(results.length).toBeGreaterThan(1);
  expect(results.filter(({ passed }) => !passed)).toEqual([]);
});

it('the policy in the guide passes the test in the guide', async () => {
  const guide = readFileSync(
    join(EXAMPLES, '../../docs/how-to/write-a-policy.md'),
    'utf8',
  );
  const [text = ''] = guide.match(/^package [^`]*/m) ?? [];
  const [tests = ''] = guide.match(/^package \S+_test[^`]*/m) ?? [];
  const results = await runTests(
    rego,
    { name: 'guide.rego', text },
    { name: 'guide_test.rego', text: tests },
    signal,
  );
  expect(results).toEqual([
    { name: 'test_large_refunds_need_approval', passed: true },
  ]);
});

describe('runTests', () => {
  const tests = (rules: string) => ({
    name: 'refunds_test.rego',
    text: `package agent_workloads.gate_test

import data.agent_workloads.gate

${rules}`,
  });

  it('runs each rule test_…, as `opa test` does', async () => {
    const rules = `
test_small_refund_passes if {
	count(gate.decision.actions) == 0 with input as {"actions": [{"id": "a", "parameters": {"amount": 5}}]}
}

test_large_refund_passes if {
	count(gate.decision.actions) == 0 with input as {"actions": [{"id": "a", "parameters": {"amount": 500}}]}
}`;
    expect(await runTests(rego, limit(100), tests(rules), signal)).toEqual([
      { name: 'test_small_refund_passes', passed: true },
      { name: 'test_large_refund_passes', passed: false },
    ]);
  });

  it('says where a test is wrong', async () => {
    await expect(
      runTests(rego, limit(100), tests('test_this if {'), signal),
    ).rejects.toThrow('refunds_test.rego, line 5, column');
  });
});
