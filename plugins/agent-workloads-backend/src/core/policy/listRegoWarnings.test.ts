import { listRegoWarnings } from './listRegoWarnings';
import { RegoEngine } from './RegoEngine';

const rego = new RegoEngine({ timeoutMs: 30_000 });
const { signal } = new AbortController();
afterAll(() => rego.stop());

const listWarnings = (text: string) =>
  listRegoWarnings(rego, { name: 'own.rego', text }, signal);

/** The condition is in line 4. */
const denyIf = (condition: string) => `package agent_workloads.gate
decision := {"verdict": "deny"} if {
	some a in input.actions; p := a.parameters
	${condition}
} else := {"verdict": "allow"}
`;

it.each([
  'contains(json.marshal(p), "&&")',
  'text := lower(json.marshal(p)); some bad in ["rm", ">"]; indexof(text, bad) >= 0',
  'regex.match(`[;&|]`, json.marshal(p))',
])('warns about the search in %s', async condition => {
  expect(await listWarnings(denyIf(condition))).toEqual([
    expect.stringMatching(/own.rego, line 4.*json.marshal escapes them/),
  ]);
});

it.each([
  'contains(json.marshal(p), "rm"); contains(p.command, "&&")',
  'regex.match(`&|\\\\u0026`, json.marshal(p))',
  'contains(sprintf("%v", [p]), "&&")',
])('has no warning about %s', async condition => {
  expect(await listWarnings(denyIf(condition))).toEqual([]);
});

it('follows the result of json.marshal through rules and functions', async () => {
  const text = `${denyIf('has(everything, "<")')}has(text, part) if contains(text, part)
everything := json.marshal(input.actions)`;
  expect(await listWarnings(text)).toEqual([expect.stringContaining('line 6')]);
});
