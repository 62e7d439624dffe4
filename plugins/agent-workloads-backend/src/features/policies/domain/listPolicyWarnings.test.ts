import { readFileSync } from 'node:fs';
import { SHIPPED_POLICY } from '../../../core/policy/RegoPolicyEvaluator';
import { listPolicyWarnings } from './listPolicyWarnings';
import { splitRulesByUsage } from './ruleUsage';

const policy = (rules: string) => `package agent_workloads.gate\n\n${rules}\n`;
const DENY = 'deny contains "no" if blocked(input)\n\nblocked(x) if x.bad';
const unusedIn = (rules: string) =>
  splitRulesByUsage(policy(`${rules}\n\n${DENY}`)).unused.map(
    ({ name }) => name,
  );

it.each([
  'decision := {"verdict": "deny"} if count(deny) > 0',
  'decision.verdict := "deny" if deny[_]',
  'default decision := 1\ndecision := 2 if not allow\nallow if count(deny) == 0',
  'decision := 1 if input.a\nelse := 2 if deny[_]',
  'decision := 1 if\n\tdeny[_]',
  'decision := 1\nif {\n\tdeny[_]\n}',
  'decision :=\n\tcount(input.a) +\n\tcount(deny)',
  'decision := data.agent_workloads.gate.deny',
  'decision := data["agent_workloads"].gate["deny"]',
  'import data.agent_workloads.gate\ndecision := gate.deny',
  'import data.agent_workloads.gate.deny as no\ndecision := no',
  'decision := 1\npass_alone["a-b"] := {"actions": [1 | count(deny) == 0]}',
])('finds that deny and its helper are read in %j', rules =>
  expect(unusedIn(rules)).toEqual([]),
);

it.each([
  'decision := {"verdict": "deny", "a": `deny`, "b": "a deny #"}',
  'decision := 1 # if deny',
  'decision := [input.deny, input.a[0].deny, input["deny"]]',
  'decision := data.agent_workloads.settings.deny',
  'decision := deny if {\n\tdeny := 1\n}',
  'decision := [deny | some deny in input.a]',
  'decision := f(1)\nf(deny) := deny',
  'import data.agent_workloads.gate.deny\ndecision := 1',
])('finds that nothing reads deny and its helper in %j', rules =>
  expect(unusedIn(rules)).toEqual(['deny', 'blocked']),
);

it('tells rules with the same prefix apart', () => {
  const text = policy('decision := is.small\nis.small := 1\nis.known := 2');
  expect(splitRulesByUsage(text).unused).toMatchObject([
    { body: 'is.known := 2' },
  ]);
});

it('names unknown fields in branches that the given answer does not show', () => {
  const text = policy(`default decision := object.union(a, {"owner": 1})
a := {"verdict": "allow"}
decision := {"verdict": "allow", "action": [
  {"id": "a", "verdict": kinds.big.verdict, "ticket": {"key": kinds.big.queue}},
  {"id": "b", "verdikt": "deny", "reasons": [{"code": "c", "message": "d", "would_pass": "e"}]},
]} if input.big
kinds := {"big": {"verdict": "deny", "queue": "risk"}}`);
  expect(listPolicyWarnings(text, { verdict: 'allow', owner: 1 })).toEqual([
    'The decision has the unknown field "owner", which has no effect.',
    expect.stringContaining('"ticket", which has no effect.'),
    expect.stringContaining('no effect. Did you mean "wouldPass"?'),
    expect.stringContaining('"verdikt". Did you mean "verdict"? Gates stop'),
    expect.stringContaining('"action". Did you mean "actions"? Gates stop'),
  ]);
});

it('has no warning about the shipped policy', () => {
  expect(listPolicyWarnings(readFileSync(SHIPPED_POLICY, 'utf8'), {})).toEqual(
    [],
  );
});
