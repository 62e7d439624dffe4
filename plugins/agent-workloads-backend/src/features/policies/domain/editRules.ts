import type { PolicyDraft } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeDigest } from '../../../core/domain/digest';
import {
  splitPolicyLines,
  parseRegoRules,
  type RegoRule,
} from '../../../core/domain/rules/parseRegoRules';

/** A policy needs a decision. This one leaves everything to the platform's policy. */
export const EMPTY_POLICY: PolicyDraft = {
  text: 'package agent_workloads.gate\n\ndecision := {"verdict": "allow"}',
  tests: 'package agent_workloads.gate_test',
};

const UNTIL_PATTERN = /("until"\s*:\s*")\d{4}-\d\d-\d\d"/;

/** The names of a rule's tests begin with this. */
export const getRuleTestPrefix = (name: string): string =>
  `test_${name.replaceAll('-', '_')}__`;

function removeRegoRules(
  text: string,
  shouldRemove: (rule: RegoRule) => boolean,
): string {
  const removed = parseRegoRules(text).filter(shouldRemove);
  const lines = splitPolicyLines(text);
  const isRemoved = (index: number) =>
    removed.some(
      ({ first, last }) =>
        index >= (lines[first - 1] === '' ? first - 1 : first) && index <= last,
    );
  return lines.filter((_, index) => !isRemoved(index)).join('\n');
}

/** Changes whenever a team rule is added, edited or removed. */
export function getRuleVersion(text: string, name: string): string {
  const rules = parseRegoRules(text).filter(rule => rule.teamRule === name);
  return computeDigest(rules.map(({ body }) => body));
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

/** The policy with a new expiry date for a team rule. Undefined if the rule's `until` is not a date literal. */
export function setRuleExpiry(
  { text, tests }: PolicyDraft,
  name: string,
  until: string,
): PolicyDraft | undefined {
  const rule = parseRegoRules(text).find(({ teamRule }) => teamRule === name);
  const lines = splitPolicyLines(text);
  const lineIndex = lines.findIndex(
    (line, index) =>
      rule &&
      index >= rule.first &&
      index <= rule.last &&
      UNTIL_PATTERN.test(line.replace(/^\s*#.*/, '')),
  );
  if (lineIndex < 0) return undefined;
  const changed = lines.map((line, index) =>
    index === lineIndex ? line.replace(UNTIL_PATTERN, `$1${until}"`) : line,
  );
  return { text: changed.join('\n'), tests };
}
