import { readFileSync } from 'node:fs';
import { SHIPPED_POLICY } from '../../policy/RegoPolicyEvaluator';
import {
  setRuleExpiry,
  removeTeamRule,
} from '../../../features/policies/domain/editRules';
import { parseRegoRules } from './parseRegoRules';

const TEXT = `package agent_workloads.gate

# METADATA
# title: >
#   Large: people
#   decide

held contains {
"code": "large", # "code": "comment" {
"message": "A } and a # in a text",
} if {
input.large
}
else := \`
raw {
\`

# Ours.
# METADATA
# title: "Small"
pass_alone["small"] := {
	"until": "2026-01-01",
	"actions": [],
}

other := {"code": "other"}
`;

it.each([
  ['as it is', TEXT],
  ['from Windows', `\ufeff${TEXT.replaceAll('\n', '\r\n')}`],
])('finds titles and codes in a text %s', (_, text) => {
  expect(parseRegoRules(text)).toMatchObject([
    { name: 'held', title: 'Large: people decide', codes: ['large'] },
    { teamRule: 'small', title: 'Small', codes: [] },
    { name: 'other', codes: ['other'] },
  ]);
});

it('names METADATA that nobody can read', () => {
  const [, rule] = parseRegoRules(TEXT.replace('"Small"', '"Small'));
  expect(rule?.problem).toContain('METADATA in line 19');
});

it.each(['Refunds: up to 100 EUR', 'Shop #2 up to 100 EUR'])(
  'takes the title %s as it stands',
  title => {
    expect(parseRegoRules(TEXT.replace('"Small"', title))[1]?.title).toBe(
      title,
    );
  },
);

it('has a title for each reason of the shipped policy', () => {
  const rules = parseRegoRules(readFileSync(SHIPPED_POLICY, 'utf8')).filter(
    ({ codes }) => codes.length > 0,
  );
  expect(rules).toHaveLength(13);
  expect(rules.filter(({ title }) => !title)).toEqual([]);
});

it('changes nothing but the team rule', () => {
  const draft = { text: TEXT, tests: '' };
  expect(setRuleExpiry(draft, 'small', '2027-03-26')?.text).toBe(
    TEXT.replace('2026-01-01', '2027-03-26'),
  );
  expect(removeTeamRule(draft, 'small').text).toBe(
    TEXT.replace(/# Ours[^]*\n}\n\n/, ''),
  );
});
