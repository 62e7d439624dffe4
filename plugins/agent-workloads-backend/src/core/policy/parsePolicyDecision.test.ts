import { parsePolicyDecision } from './parsePolicyDecision';

describe('readAnswer', () => {
  it('takes a verdict with reasons', () => {
    const answer = {
      verdict: 'review',
      reasons: [{ code: 'a', message: 'b', wouldPass: 'c' }],
    };
    expect(parsePolicyDecision(answer)).toEqual(answer);
  });

  it('leaves an action without a known verdict to people', () => {
    const actions = [{ id: 'a' }, { id: 'b', verdict: 'ALLOW' }];
    expect(parsePolicyDecision({ verdict: 'allow', actions }).actions).toEqual([
      { id: 'a', verdict: 'review', reasons: [] },
      { id: 'b', verdict: 'review', reasons: [] },
    ]);
  });

  it.each([
    [undefined, /no decision for this input/],
    [null, /decision is invalid/],
    [true, /decision is invalid/],
    ['allow', /decision is invalid/],
    [{}, /decision is invalid/],
    [{ verdict: 'yes', reasons: [] }, /decision is invalid/],
    [{ verdict: 'ALLOW', reasons: [] }, /decision is invalid/],
    [{ verdict: true }, /decision is invalid/],
    [{ verdict: 'allow', reasons: 'fine' }, /decision is invalid/],
    [{ verdict: 'allow', reasons: [{ code: 'x' }] }, /decision is invalid/],
    [[{ verdict: 'allow', reasons: [] }], /decision is invalid/],
    [{ verdict: 'allow', action: [] }, /Unrecognized key: "action"/],
    [
      { verdict: 'allow', actions: [{ id: 'a', verdikt: 'deny' }] },
      /Unrecognized key: "verdikt"/,
    ],
  ])('never takes %j for a verdict', (answer, why) =>
    expect(() => parsePolicyDecision(answer)).toThrow(why),
  );

  const denied = [{ id: 'a', verdict: 'deny', reasons: [] }];

  it.each([
    ['action', denied],
    ['Actions', denied],
    ['actoins', denied],
    ['action_verdicts', []],
    ['deniedActions', denied],
    ['action', { a: 'review' }],
    ['action', 'deny'],
  ])('refuses %s: %j, which would let a stopped action pass', (name, value) =>
    expect(() =>
      parsePolicyDecision({ verdict: 'allow', [name]: value }),
    ).toThrow(`"${name}". Did you mean "actions"?`),
  );

  it.each([
    { control: 'SOX-17' },
    { rule_id: null, obligations: [], metadata: { verdict: 'deny' } },
    { reason: 'It is small', verdicts: denied },
    { action: 'log' },
    { required_actions: ['review'], options: [], transactions: denied },
    { teams_may_overrule: { reasons: [] } },
  ])('ignores %j, as c36184e4 did', fields =>
    expect(parsePolicyDecision({ verdict: 'allow', ...fields })).toEqual({
      verdict: 'allow',
      reasons: [],
    }),
  );

  it('ignores unknown fields in actions and reasons, and misspellings that lose no verdict', () => {
    const reason = { code: 'a', message: 'b' };
    const reasons = [{ ...reason, would_pass: 'c', severity: 1 }];
    const actions = [
      { id: 'a', verdict: 'allow', verdikt: 'deny', reasons, ticket: 7 },
      { id: 'b', Verdict: 'allow' },
    ];
    expect(
      parsePolicyDecision({ verdict: 'allow', actions, action: denied }),
    ).toEqual({
      verdict: 'allow',
      reasons: [],
      actions: [
        { id: 'a', verdict: 'allow', reasons: [reason] },
        { id: 'b', verdict: 'review', reasons: [] },
      ],
    });
    expect(
      parsePolicyDecision({ verdict: 'deny', action: denied }).verdict,
    ).toBe('deny');
  });

  it('clips what the custom resource would refuse, and says so', () => {
    const reason = { code: 'c'.repeat(100), message: '🦊'.repeat(300) };
    const { reasons } = parsePolicyDecision({
      verdict: 'deny',
      reasons: Array.from({ length: 11 }, () => reason),
    });
    expect(reasons).toHaveLength(8);
    expect(reasons[0]?.code).toHaveLength(64);
    expect([...(reasons[0]?.message ?? '')]).toHaveLength(256);
    expect(reasons[7]).toEqual({
      code: 'more',
      message: 'And 4 more reasons.',
    });
  });
});
