import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { RegoEngine } from './RegoEngine';

const engine = new RegoEngine({ timeoutMs: 30_000 });
afterAll(() => engine.stop());

// The engines of earlier releases got each of these wrong. The expected verdicts are those of `opa eval`.
it.each([
  ['to_number(split(p.start, ":")[0]) < 9', { start: '03:30' }, 'deny'],
  [
    '[path, value] := walk(p); value == true; "privileged" in path',
    { containers: [{ privileged: true }] },
    'deny',
  ],
  [
    'glob.match("**.pem", ["/"], p.path)',
    { path: 'certs/prod/server.pem' },
    'deny',
  ],
  [
    'time.parse_duration_ns(p.ttl) > time.parse_duration_ns("24h")',
    { ttl: '30d' },
    'deny',
  ],
  ['some to in p.cc; not endswith(to, "@example.com")', { cc: null }, 'allow'],
  [
    'net.cidr_intersects("10.0.0.0/16", p.cidr)',
    { cidr: '10.9.0.0/24' },
    'allow',
  ],
  ['strings.count(p.text, "") == 3', { text: 'ab' }, 'deny'],
  ['p.quantity * p.price > 100.05', { quantity: 3, price: 33.35 }, 'allow'],
  ['not p.env in {"dev", "test"}', {}, 'allow'],
  ['time.clock([0, p.zone])[0] == 9', { zone: 'Asia/Tokyo' }, 'deny'],
  [
    'not object.subset(p.reviews, {"security", "legal"})',
    { reviews: ['security', 'security'] },
    'deny',
  ],
])('decides as OPA does: %s', async (condition, parameters, expected) => {
  const text = `package agent_workloads.gate

decision := {"verdict": "deny"} if {
	p := input.actions[_].parameters
	${condition}
} else := {"verdict": "allow"}`;
  const input = { actions: [{ parameters }] } as unknown as PolicyInput;
  const { signal } = new AbortController();
  const { verdict } = await engine.decide(
    { name: 'test.rego', text },
    input,
    signal,
  );
  expect(verdict).toBe(expected);
});

// OPA 1.24 refuses to compile it, which would lose the denial.
it('denies with a stored policy in which a call can never succeed', async () => {
  const text = `package agent_workloads.gate

exempt := {"teams": ["ops"]}

is_exempt(rules, action) if action.kind in rules.kinds

decision := {"verdict": "allow"} if {
	is_exempt(exempt, input.actions[0])
} else := {"verdict": "deny"}`;
  const input = { actions: [{ kind: 'refund' }] } as unknown as PolicyInput;
  const { signal } = new AbortController();
  await expect(
    engine.decide({ name: 'test.rego', text }, input, signal),
  ).resolves.toMatchObject({ verdict: 'deny' });
});
