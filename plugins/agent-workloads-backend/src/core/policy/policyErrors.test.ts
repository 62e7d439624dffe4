import type {
  PolicyInput,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { computeFinalVerdict } from '../domain/gate/computeFinalVerdict';
import { listRegoWarnings } from './listRegoWarnings';
import { RegoEngine } from './RegoEngine';

const rego = new RegoEngine({ timeoutMs: 30_000 });
afterAll(() => rego.stop());
const { signal } = new AbortController();

const TOO_EARLY = 'time.clock(time.parse_rfc3339_ns(p.at))[0] < 9';

/** The condition is in line 4. */
const denyIf = (
  condition: string,
  { rules = '', id = 'a.id', verdict = 'deny' } = {},
) => ({
  name: 'own.rego',
  text: `package agent_workloads.gate
decision := {"verdict": "allow", "actions": [{"id": ${id}, "verdict": "${verdict}"} |
	some a in input.actions; p := a.parameters
	${condition}
]}
${rules}`,
});

const input = {
  gate: { terms: { mode: 'PolicyThenManual' } },
  actions: ['03:30:00', '03:30:00Z', '12:00:00Z'].map((time, index) => ({
    id: `a${index}`,
    title: 'Deploy',
    parameters: { at: `2027-07-01T${time}`, order: `O-${index}` },
  })),
} as unknown as PolicyInput;

async function decide(
  policy: ReturnType<typeof denyIf>,
  platform: PolicyVerdict = { verdict: 'allow', reasons: [] },
) {
  return computeFinalVerdict({
    input,
    platform,
    pipelineVerdict: await rego.decide(policy, input, signal),
    openedAt: '2027-07-01T00:00:00Z',
    usage: new Map(),
    reviewReasons: [],
    allowUnknownRequester: false,
  }).finalVerdict;
}

it.each([
  [
    'a failed function',
    TOO_EARLY,
    {},
    /own.rego, line 4, .*time.parse_rfc3339_ns/,
    'rdr',
  ],
  [
    'an unknown ID',
    'a.id == "a1"',
    { id: 'p.order' },
    /"deny" is for the ID "O-1"/,
    'rrr',
  ],
  [
    'an unknown verdict',
    'a.id == "a1"',
    { verdict: 'reject' },
    /"reject" is unknown/,
    'rrr',
  ],
])(
  'shows %s, and keeps only the denials',
  async (_, condition, options, pattern, actionVerdicts) => {
    const message = expect.stringMatching(pattern);
    for (const rules of ['', 'strict_errors := false'])
      expect(
        await decide(denyIf(condition, { ...options, rules })),
      ).toMatchObject({
        verdict: 'review',
        actionVerdicts,
        reasons: [{ code: 'policy-error', message }],
      });
  },
);

it('shows an error beside a denial with more reasons than fit', async () => {
  const reasons = [...'abcdefgh'].map(code => ({ code, message: code }));
  const final = await decide(denyIf(TOO_EARLY), {
    verdict: 'deny',
    reasons,
  });
  expect(final.verdict).toBe('deny');
  expect(final.reasons.map(({ code }) => code)).toEqual([
    ...'abcdef',
    'more',
    'policy-error',
  ]);
});

it('lets people decide if an error leaves a policy without a decision', async () => {
  const text = `package agent_workloads.gate
decision := {"verdict": "allow"} if to_number(input.actions[0].id) < 5
`;
  expect(await decide({ name: 'own.rego', text })).toMatchObject({
    verdict: 'review',
    reasons: [{ message: expect.stringContaining('line 2') }],
  });
});

it.each([
  ['time.clock([p.missing, "CEST"])[0] < 9', ''],
  [
    'time.weekday([p.missing, zones.office]) == "Sunday"',
    'zones := {"office": "Europe/Munich"}',
  ],
  ['regex.match(`^(?!test_)`, p.order)', ''],
  [
    'some one in patterns; regex.match(one, p.order)',
    'patterns := {"^x", "*.prod"}',
  ],
  ['glob.match(globs[_], [], p.order)', 'globs := ["[a"]'],
  ['net.cidr_contains("10.0.0.1", p.missing)', ''],
  ['end := "2027-01-01"; p.missing < time.parse_rfc3339_ns(end)', ''],
])(
  'auto-approves nothing with the constant in %s, and warns',
  async (condition, rules) => {
    const policy = denyIf(condition, { rules });
    expect(await decide(policy)).toMatchObject({
      actionVerdicts: 'rrr',
      reasons: [{ code: 'policy-error' }],
    });
    expect(await listRegoWarnings(rego, policy, signal)).toEqual([
      expect.stringMatching(/line 4, .*can never work/),
    ]);
  },
);

it.each([
  [
    'time.format([p.at, "Europe/Berlin", "15"]) < "09"',
    'unused if regex.match("(", input.x)',
  ],
  ['regex.match(p.pattern, "("); regex.replace("(", "a", "(") == ""', ''],
  [
    'some one in ["(", "a"]; regex.is_valid(one); regex.match(one, p.order)',
    '',
  ],
  [
    'is_frozen; p.at < time.parse_rfc3339_ns(end)',
    'end := "never"\nis_frozen if end != "never"',
  ],
  ['to_number(limits[p.tier]) < 5', 'limits := {"gold": "none", "basic": "5"}'],
])('does not warn about %s', async (condition, rules) => {
  expect(
    await listRegoWarnings(rego, denyIf(condition, { rules }), signal),
  ).toEqual([]);
});
