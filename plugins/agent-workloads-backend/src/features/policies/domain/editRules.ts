import type { PolicyDraft } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  splitPolicyLines,
  parseRegoRules,
  type RegoRule,
} from '../../../core/domain/rules/parseRegoRules';

/** A policy needs a decision. This one leaves everything to the platform's policy. */
const EMPTY_POLICY: PolicyDraft = {
  text: 'package agent_workloads.gate\n\ndecision := {"verdict": "allow"}',
  tests: 'package agent_workloads.gate_test',
};

const UNTIL_PATTERN = /("until"\s*:\s*")\d{4}-\d\d-\d\d"/;

/** The names of a rule's tests begin with this. */
export const getRuleTestPrefix = (name: string): string =>
  `test_${name.replaceAll('-', '_')}__`;

function removeRegoRules(
  text: string,
  isIt: (rule: RegoRule) => boolean,
): string {
  const gone = parseRegoRules(text).filter(isIt);
  const lines = splitPolicyLines(text);
  const isGone = (place: number) =>
    gone.some(
      ({ first, last }) =>
        place >= (lines[first - 1] === '' ? first - 1 : first) && place <= last,
    );
  return lines.filter((_, place) => !isGone(place)).join('\n');
}

/** The policy without a team rule and its tests. */
export function removeTeamRule(draft: PolicyDraft, name: string): PolicyDraft {
  return {
    text: removeRegoRules(draft.text, ({ teamRule }) => teamRule === name),
    tests: removeRegoRules(draft.tests, rule =>
      rule.name.startsWith(getRuleTestPrefix(name)),
    ),
  };
}

/** The policy with a team rule and its tests, instead of an older one of this name. */
export function upsertTeamRule(
  draft: PolicyDraft,
  rule: PolicyDraft & { name: string },
): PolicyDraft {
  const rest = removeTeamRule(draft, rule.name);
  const joined = (part: keyof PolicyDraft) =>
    `${rest[part].trimEnd() || EMPTY_POLICY[part]}\n\n${rule[part]}\n`;
  return { text: joined('text'), tests: joined('tests') };
}

/** The policy with another last day for a team rule. Undefined if the rule has no day as a text. */
export function setRuleExpiry(
  { text, tests }: PolicyDraft,
  name: string,
  until: string,
): PolicyDraft | undefined {
  const rule = parseRegoRules(text).find(({ teamRule }) => teamRule === name);
  const lines = splitPolicyLines(text);
  const place = lines.findIndex(
    (line, at) =>
      rule &&
      at >= rule.first &&
      at <= rule.last &&
      UNTIL_PATTERN.test(line.replace(/^\s*#.*/, '')),
  );
  if (place < 0) return undefined;
  const changed = lines.map((line, at) =>
    at === place ? line.replace(UNTIL_PATTERN, `$1${until}"`) : line,
  );
  return { text: changed.join('\n'), tests };
}
