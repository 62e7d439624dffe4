import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  aPastGate,
  FRAME,
} from '../../../features/policies/__testUtils__/pastGates';
import { overruleWithTeamRules } from './overruleWithTeamRules';

const at = '2026-11-23T12:00:00Z';
const gate = aPastGate({
  name: 'a',
  at,
  by: '',
  actions: [{ id: 'a', title: 'Remind' }],
});
const because = (verdict: PolicyVerdict['verdict'], ...codes: string[]) => ({
  verdict,
  reasons: codes.map(code => ({ code, message: code })),
});

function overruled({
  input = {},
  platform = {},
  pipeline = {},
  rule = {},
  frame = {},
  allowUnknownRequester = false,
}) {
  const reasons = ['confidence-low', 'model-reads-internet', 'more'];
  const origin = { people: [], since: '2026-11-01T00:00:00Z' };
  return overruleWithTeamRules({
    openedAt: at,
    usage: new Map(),
    allowUnknownRequester,
    input: { ...gate.input, ...input },
    platform: {
      ...gate.platform,
      ...platform,
      teamsMayOverrule: { ...FRAME, reasons, ...frame },
    },
    pipelineVerdict: {
      ...because('allow'),
      ...pipeline,
      rules: [{ name: 'all', actions: ['a'], origin, ...rule }],
    },
  });
}
const passes = (facts: Parameters<typeof overruled>[0]) =>
  overruled(facts).autoApprovals.length;
const proposing = (parameters: object) => ({
  actions: [{ id: 'a', title: 'Refund', parameters }],
});

it('passes an action without an amount if the frame counts actions', () => {
  expect(passes({})).toBe(1);
});

it.each([
  [{ amount_cents: 28000, currency: 'EUR', order: 'SO-1' }, 'team-amount'],
  [{ price: 280 }, 'team-amount'],
  [{}, 'team-amount'],
  [{ amount: 5 }, 'team-amount'],
  [{ amount: null, currency: 'EUR' }, 'team-amount'],
  [{ amount: -5, currency: 'EUR' }, 'team-amount'],
  [{ amount: 5, currency: 'USD' }, 'team-limit'],
])(
  'passes no %j by a rule with a daily amount, and says so',
  (values, code) => {
    const result = overruled({
      input: proposing(values),
      rule: { amountPerDay: { EUR: 300 } },
      frame: { amountPerDay: { EUR: 500, USD: 500 } },
    });
    expect(result.autoApprovals).toEqual([]);
    expect(result.platform.actions).toMatchObject([
      { id: 'a', verdict: 'review', reasons: [{ code }] },
    ]);
  },
);

it.each([
  [{ amountCents: 28000 }, 0],
  [{ total: '280.00', currency_code: 'EUR' }, 0],
  [{ lines: [{ price: { value: 280, currency: 'EUR' } }] }, 0],
  [{ shop: 'berlin', currency: 'EUR' }, 1],
  [{ replicas: 3, percents: 5 }, 1],
])(
  "lets no money in %j get around the frame's daily amount",
  (values, expected) => {
    const input = proposing(values);
    expect(passes({ input })).toBe(expected);
    expect(passes({ input, frame: { amountPerDay: undefined } })).toBe(1);
  },
);

it.each([
  [500, 'EUR', {}, undefined],
  [4000, 'EUR', {}, 'team-limit'],
  [5, 'USD', {}, 'team-amount'],
  [5, 'EUR', { amountPerDay: undefined }, 'team-amount'],
  [0, 'EUR', { amountPerDay: undefined }, undefined],
  [5, 'EUR', { actionsPerDay: undefined }, 'team-amount'],
])(
  "holds a pipeline's cost of %d %s to the platform's limits, with %p",
  (value, currency, frame, code) => {
    const autoApprovalLimits = { costs: { a: { value, currency } } };
    const { platform } = overruled({ frame, pipeline: { autoApprovalLimits } });
    expect(platform.actions).toMatchObject([
      code ? { verdict: 'review', reasons: [{ code }] } : { verdict: 'allow' },
    ]);
  },
);

it('passes nothing that a page can have told a model, even if the frame names that reason', () => {
  const platform = because('review', 'model-reads-internet');
  expect(passes({ platform, input: { modelReadsInternet: true } })).toBe(0);
});

it('passes a run of an unknown requester only if the config trusts those', () => {
  const input = { requester: undefined };
  expect(passes({ input })).toBe(0);
  expect(passes({ input, allowUnknownRequester: true })).toBe(1);
});

it("treats whoever chose a run's values like its requester", () => {
  const origin = { people: ['user:default/linus'], since: '2026-11-01' };
  const chosenBy = (author: string) =>
    passes({ input: { authors: [author] }, rule: { origin } });
  expect(chosenBy('user:default/Linus')).toBe(0);
  expect(chosenBy('user:default/grace')).toBe(1);
  const input = { hasUnknownAuthor: true };
  expect(passes({ input })).toBe(0);
  expect(passes({ input, allowUnknownRequester: true })).toBe(1);
});

it.each([
  ['a denial', because('deny', 'confidence-low')],
  [
    'a denial of the action',
    { actions: [{ id: 'a', ...because('deny', 'confidence-low') }] },
  ],
  ['a verdict without reasons', because('review')],
  ['reasons that were cut off', because('review', 'confidence-low', 'more')],
])('never overrules %s', (_, platform) => {
  expect(passes({ platform })).toBe(0);
});
