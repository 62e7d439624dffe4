import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  policyEngineChecks,
  type PolicyInput,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { createMockDirectory } from '@backstage/backend-test-utils';
import { RegoPolicyEvaluator, SHIPPED_POLICY } from './RegoPolicyEvaluator';
import { PolicyWorker } from './PolicyWorker';

interface Case {
  why: string;
  patch?: Record<string, unknown>;
  settings?: object;
  /** `actions` has the reason for each action with a verdict of its own. */
  want: { verdict: string; codes: string[]; actions?: Record<string, string> };
}
/** gate_test.rego runs this table in OPA. */
const cases: { input: PolicyInput; table: Case[] } = JSON.parse(
  readFileSync(join(SHIPPED_POLICY, '../cases/data.json'), 'utf8'),
);

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Works like Rego's `object.union`. */
function union(left: unknown, right: unknown): unknown {
  if (!isRecord(left) || !isRecord(right)) {
    return right;
  }
  const merged = Object.entries(right).map(([key, value]) => [
    key,
    key in left ? union(left[key], value) : value,
  ]);
  return { ...left, ...Object.fromEntries(merged) };
}

/** The input of the table with a change, even an invalid one. */
function inputOf(patch: object): PolicyInput {
  return union(cases.input, patch) as PolicyInput;
}

// A busy machine may need seconds to start a thread.

const opened: RegoPolicyEvaluator[] = [];
function open(
  options: { file?: string; settings?: object; timeoutMs?: number } = {},
) {
  const evaluator = new RegoPolicyEvaluator({ timeoutMs: 10_000, ...options });
  opened.push(evaluator);
  return evaluator;
}
afterEach(async () => {
  await Promise.all(opened.splice(0).map(evaluator => evaluator.stop()));
});

const { signal } = new AbortController();
const folder = createMockDirectory();
const file = folder.resolve('own.rego');
const write = (rules: string) =>
  folder.setContent({ 'own.rego': `package agent_workloads.gate\n${rules}` });

describe('deferred loading', () => {
  it("starts OPA for the first evaluation, which doesn't miss its deadline because of that", async () => {
    const run = jest.spyOn(PolicyWorker.prototype, 'run');
    const evaluator = open();
    evaluator.deferLoading();
    await evaluator.compile();
    await evaluator.probe({ signal });
    expect(run).not.toHaveBeenCalled();

    const deadline = () => ({ signal: AbortSignal.abort(new Error('Late')) });
    expect(await evaluator.evaluate(cases.input, deadline())).toEqual(
      await evaluator.evaluate(cases.input, { signal }),
    );
    await expect(evaluator.evaluate(cases.input, deadline())).rejects.toThrow(
      'Late',
    );
  });

  it('still reports an invalid file of the platform', async () => {
    write('decision := {');
    const evaluator = open({ file });
    evaluator.deferLoading();
    await expect(evaluator.probe({ signal })).rejects.toThrow(
      'The policy failed',
    );
  });
});

describe('the shipped policy', () => {
  const bySettings = new Map<string, RegoPolicyEvaluator>();
  const evaluatorFor = (settings: object = {}) => {
    const key = JSON.stringify(settings);
    const evaluator =
      bySettings.get(key) ??
      new RegoPolicyEvaluator({ settings, timeoutMs: 10_000 });
    bySettings.set(key, evaluator);
    return evaluator;
  };
  afterAll(() => Promise.all([...bySettings.values()].map(e => e.stop())));

  it.each(cases.table)(
    'says $want.verdict: $why',
    async ({ patch, settings, want }) => {
      const answer = await evaluatorFor(settings).evaluate(
        inputOf(patch ?? {}),
        { signal },
      );
      expect({
        verdict: answer.verdict,
        codes: answer.reasons.map(({ code }) => code),
        actions: Object.fromEntries(
          (answer.actions ?? []).map(({ id, reasons }) => [
            id,
            reasons[0]?.code,
          ]),
        ),
      }).toEqual({ actions: {}, ...want });
    },
  );

  it('says review, never allow, to an input it can make nothing of', async () => {
    const nothing = {} as PolicyInput;
    expect(await open().evaluate(nothing, { signal })).toMatchObject({
      verdict: 'review',
      // An OPA server returns the reasons in the same order.
      reasons: [{ code: 'confidence-unknown' }, { code: 'threshold-unknown' }],
    });
  });
});

describe('RegoPolicyEvaluator', () => {
  it.each(policyEngineChecks)('$name', async ({ check }) => {
    const settings = { allowed_domains: ['shop.example'] };
    const allowed = inputOf({
      workload: { targetUrls: ['https://shop.example'] },
    });
    const denied = inputOf({
      workload: { targetUrls: ['https://evil.example'] },
    });
    await expect(
      check({ engine: open({ settings }), allowed, denied }),
    ).resolves.toBeUndefined();
  });

  it('names the policy that spoke, and another one for other settings', async () => {
    const ask = async (settings?: object) =>
      (await open({ settings }).evaluate(cases.input, { signal })).revision;
    const plain = await ask();
    expect(plain).toMatch(/^sha256:[0-9a-f]{16}$/);
    expect(await ask()).toBe(plain);
    expect(await ask({ allowed_domains: ['*.example'] })).not.toBe(plain);
  });

  it('uses a changed file at once', async () => {
    const evaluator = open({ file });
    write('decision := {"verdict": "deny"} if input.cluster');
    const before = await evaluator.evaluate(cases.input, { signal });
    write('decision := {"verdict": "allow"} if input.cluster');
    const after = await evaluator.evaluate(cases.input, { signal });
    expect([before.verdict, after.verdict]).toEqual(['deny', 'allow']);
    expect(after.revision).not.toBe(before.revision);
  });

  it('answers many at once, each its own', async () => {
    const evaluator = open();
    const answers = await Promise.all(
      Array.from({ length: 40 }, (_, index) =>
        evaluator.evaluate(inputOf({ confidence: (10 + index) / 100 }), {
          signal,
        }),
      ),
    );
    expect(answers.map(({ reasons }) => reasons[0]?.message)).toEqual(
      answers.map((_, index) =>
        expect.stringContaining(`Confidence is ${10 + index}%,`),
      ),
    );
  });

  it('calls the confidence completeness if the proposal says so', async () => {
    const input = inputOf({
      confidence: 0.9,
      confidenceBasis: 'completeness',
      actions: [{ id: 'a', title: 'Remove', confidence: 1, destructive: true }],
    });
    const { reasons, actions } = await open().evaluate(input, { signal });
    expect(reasons).toEqual([
      {
        code: 'confidence-low',
        message: 'Data is 90% complete, below the required 95%.',
        wouldPass: 'Data that is at least 95% complete.',
      },
    ]);
    expect(actions?.[0]?.reasons[0]?.message).toContain(
      'Data for the whole proposal is 90% complete,',
    );
  });

  it('stops a policy that does not end, and answers again after that', async () => {
    const evaluator = open({ file, timeoutMs: 3_000 });
    write(`n := numbers.range(1, 10000)
decision := {"verdict": "allow"} if count([1 | n[_] + n[_] + n[_] < 0]) == 0`);
    await expect(evaluator.evaluate(cases.input, { signal })).rejects.toThrow(
      'did not answer within 3000 ms',
    );
    write('decision := {"verdict": "review"}');
    expect(await evaluator.evaluate(cases.input, { signal })).toMatchObject({
      verdict: 'review',
    });
  });

  it.each([
    [
      'is no Rego',
      'decision := {"verdict": "allow"',
      'own.rego, line 2, column 31: unexpected eof token: non-terminated object',
    ],
    [
      'calls an unknown function',
      'decision := decide(input)',
      'own.rego, line 2, column 13: undefined function decide',
    ],
    [
      'has a type error in a rule that no input has reached',
      'decision := {"verdict": "deny"} if {\n input.x\n sum([1, "2"]) > 0 }',
      'own.rego, line 4, column 2: sum: invalid argument(s): have: (array<number, string>',
    ],
    ...[
      'http.send({})',
      'net.lookup_ip_addr("localhost")',
      'opa.runtime()',
    ].map(call => [
      `calls ${call}`,
      `decision := ${call} if input.x`,
      `line 2, column 13: ${
        call.split('(')[0]
      } isn't available, because a policy can't reach the network or the host`,
    ]),
    [
      'has a space that is none',
      'decision := {\u00a0"verdict": "allow"}',
      'own.rego, line 2, column 14: the character U+00A0 has no meaning here',
    ],
    [
      'has two answers',
      'decision := {"verdict": "allow"} if true\ndecision := {"verdict": "deny"} if true',
      'at own.rego:3. Two rules are both true, with different answers',
    ],
    [
      'has two values for a key',
      'decision := {"verdict": v | some v in ["allow", "deny"]}',
      'An object gets different values for the same key',
    ],
    [
      'does not define the decision',
      'verdict := "allow"',
      'it does not define data.agent_workloads.gate.decision',
    ],
  ])('explains that a policy %s', async (_what, rules, why) => {
    write(rules);
    const evaluator = open({ file });
    await expect(evaluator.evaluate(cases.input, { signal })).rejects.toThrow(
      why,
    );
    await expect(evaluator.probe({ signal })).rejects.toThrow(why);
  });

  it('joins the parts of a decision, as OPA does', async () => {
    write('decision.verdict := "review"\ndecision.reasons := []');
    const evaluator = open({ file });
    expect(await evaluator.evaluate(cases.input, { signal })).toMatchObject({
      verdict: 'review',
    });
    await expect(evaluator.probe({ signal })).resolves.toBeUndefined();
  });

  it.each(['utf8', 'utf16le'] as const)(
    'reads a file as Windows saves it, in %s',
    async encoding => {
      const text =
        '\ufeffpackage agent_workloads.gate\r\ndecision := {"verdict": "review"}\r\n';
      folder.setContent({ 'own.rego': Buffer.from(text, encoding) });
      const answer = await open({ file }).evaluate(cases.input, { signal });
      expect(answer.verdict).toBe('review');
    },
  );

  it('refuses an answer that is too large', async () => {
    write('decision := {"verdict": "allow", "more": numbers.range(1, 200000)}');
    await expect(
      open({ file }).evaluate(cases.input, { signal }),
    ).rejects.toThrow('its answer has more than 1048576 bytes');
  });

  it('stops a policy that needs too much memory', async () => {
    write(`a := concat("", ["0123456789" | some _ in numbers.range(1, 10000)])
decision := concat("", [a | some _ in numbers.range(1, 3000)])`);
    const evaluator = new RegoPolicyEvaluator({ file, timeoutMs: 60_000 });
    opened.push(evaluator);
    await expect(evaluator.evaluate(cases.input, { signal })).rejects.toThrow(
      'it needs more than 256 MiB of memory',
    );
    write('decision := {"verdict": "review"}');
    expect(await evaluator.evaluate(cases.input, { signal })).toMatchObject({
      verdict: 'review',
    });
  });

  it('says which file is missing', async () => {
    const evaluator = open({ file: '/no/such.rego' });
    await expect(evaluator.probe({ signal })).rejects.toThrow(
      "Can't read the policy /no/such.rego. Check agentWorkloads.policy.file",
    );
  });

  it('rejects when the caller gives up', async () => {
    const evaluator = open();
    const caller = new AbortController();
    const answer = evaluator.evaluate(cases.input, { signal: caller.signal });
    caller.abort(new Error('shutting down'));
    await expect(answer).rejects.toThrow('shutting down');
    await expect(
      evaluator.evaluate(cases.input, { signal: caller.signal }),
    ).rejects.toThrow('shutting down');
    expect(await evaluator.evaluate(cases.input, { signal })).toMatchObject({
      verdict: 'allow',
    });
  });
});
