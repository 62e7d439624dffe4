import { mergeDenials, buildVerdictReport } from './actionVerdicts';

const because = (code: string) => ({ code, message: `It is ${code}.` });
const ids = (count: number) =>
  Array.from({ length: count }, (_, index) => ({ id: `T-${index}` }));

describe('reportOn', () => {
  it('lets people decide if the policy does not allow every action', () => {
    const report = buildVerdictReport(ids(4), {
      verdict: 'allow',
      reasons: [because('sure')],
      actions: [
        { id: 'T-1', verdict: 'review', reasons: [because('large')] },
        { id: 'T-2', verdict: 'deny', reasons: [because('illegal')] },
      ],
    });
    expect(report).toEqual({
      verdict: 'review',
      reasons: [because('large'), because('illegal')],
      actionVerdicts: 'arda',
      actionReasons: '-01-',
    });
  });

  it('gives actions that the policy does not name the verdict of the run', () => {
    const said = { verdict: 'review' as const, reasons: [because('unsure')] };
    expect(buildVerdictReport(ids(2), said)).toMatchObject({
      verdict: 'review',
      reasons: [because('unsure')],
      actionVerdicts: 'rr',
    });
  });

  it('takes the strictest of several verdicts on an action', () => {
    const [allow, deny] = (['allow', 'deny'] as const).map(verdict => ({
      id: 'T-0',
      verdict,
      reasons: [],
    }));
    const said = { verdict: 'allow' as const, reasons: [] };
    for (const actions of [
      [allow, deny],
      [deny, allow],
    ].map(list => list.flatMap(one => one ?? [])))
      expect(
        buildVerdictReport(ids(2), { ...said, actions }).actionVerdicts,
      ).toBe('da');
  });

  it('denies a run of which it denies every action', () => {
    const actions = ids(2).map(({ id }) => ({
      id,
      verdict: 'deny' as const,
      reasons: [because('illegal')],
    }));
    expect(
      buildVerdictReport(ids(2), { verdict: 'allow', reasons: [], actions }),
    ).toMatchObject({ verdict: 'deny', reasons: [because('illegal')] });
  });

  it('stays small with 1,000 actions that all have other reasons', () => {
    const actions = ids(1000).map(({ id }) => ({
      id,
      verdict: 'review' as const,
      reasons: [because(id)],
    }));
    const report = buildVerdictReport(ids(1000), {
      verdict: 'allow',
      reasons: [],
      actions,
    });
    expect(report.reasons).toHaveLength(8);
    expect(report.reasons.at(-1)?.message).toBe('And 993 more reasons.');
    expect(JSON.stringify(report).length).toBeLessThan(3000);
  });
});

it.each([
  [['aaa', undefined, 'rra'], undefined],
  [['ada'], 'ada'],
  [['aaa', 'rdr', 'daa'], 'ddr'],
])('joins the verdicts %j to %j', (verdicts, joined) => {
  expect(mergeDenials(verdicts)).toBe(joined);
});
