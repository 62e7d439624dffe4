import { updateRuleOrigins, type LastPolicyChange } from './origins';
import type { RuleOrigin } from './teamRule';

const at = '2026-11-01T00:00:00Z';
const saved = { people: ['user:default/ada'], since: at };
const FROM_FORM = { ...saved, gates: [], acceptedRate: 0.02 };
const CHECKED_BY_A_RELEASE = { ...saved, acceptedRate: 0 };

type Rule = { name: string; spotChecks?: boolean; until?: string };
const RULE: Rule = { name: 'a' };
const ASKING: Rule = { name: 'a', spotChecks: true };

const write = (rules: Rule[]) =>
  rules
    .map(
      ({ name, ...rest }) => `pass_alone["${name}"] := ${JSON.stringify(rest)}`,
    )
    .join('\n');

describe('the accepted rate, which gives a rule spot checks', () => {
  it.each<[string, RuleOrigin | undefined, Rule[][], number | undefined]>([
    ['written by hand', undefined, [[RULE]], undefined],
    ['that asks', undefined, [[ASKING]], 0],
    ['that starts to ask', saved, [[ASKING]], 0],
    ['that stops asking', undefined, [[ASKING], [RULE]], undefined],
    ['that a release checked', CHECKED_BY_A_RELEASE, [[ASKING], [RULE]], 0],
    ['from the form', FROM_FORM, [[{ ...RULE, spotChecks: false }]], 0.02],
    ['from the form, renamed', FROM_FORM, [[{ name: 'b' }]], 0.02],
    ['from the form, removed and restored', FROM_FORM, [[], [RULE]], 0.02],
    [
      'written in place of one from the form',
      FROM_FORM,
      [[{ name: 'b', until: '2027-01-01' }]],
      undefined,
    ],
  ])('of a rule %s', (_, origin, edits, expected) => {
    let last: LastPolicyChange | undefined = origin && {
      policy: write([RULE]),
      origins: { a: origin },
    };
    for (const rules of edits) {
      const policy = write(rules);
      const edit = { before: last?.policy ?? '', after: policy, rules, at };
      const origins = updateRuleOrigins(last, { ...edit, people: [] });
      last = { policy, origins };
    }
    const active = Object.values(last?.origins ?? {}).filter(one => one.since);
    expect(active.map(one => one.acceptedRate)).toEqual([expected]);
  });

  it('survives a change with kubectl, followed by a change of another rule', () => {
    const rules = [RULE, { name: 'b' }];
    const policy = write(rules);
    const edit = { before: policy, after: policy, rules, at, people: [] };
    const origins = updateRuleOrigins(
      { policy: write([RULE]), origins: { a: CHECKED_BY_A_RELEASE } },
      { ...edit, changedRule: { name: 'b', gates: [] } },
    );
    expect(origins.a?.since).toBeUndefined();
    expect(updateRuleOrigins({ policy, origins }, edit)).toMatchObject({
      a: { since: at, acceptedRate: 0 },
      b: { acceptedRate: 0 },
    });
  });
});
