import type { PolicyDraft } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  linesOf,
  regoRules,
  type RegoRule,
} from '../../../core/domain/rules/regoRules';

/** A policy needs a decision. This one leaves everything to the platform's policy. */
const EMPTY: PolicyDraft = {
  text: 'package agent_workloads.gate\n\ndecision := {"verdict": "allow"}',
  tests: 'package agent_workloads.gate_test',
};

const UNTIL = /("until"\s*:\s*")\d{4}-\d\d-\d\d"/;

/** The names of a rule's tests begin with this. */
export const testsOf = (name: string): string =>
  `test_${name.replaceAll('-', '_')}__`;

function without(text: string, isIt: (rule: RegoRule) => boolean): string {
  const gone = regoRules(text).filter(isIt);
  const lines = linesOf(text);
  const isGone = (place: number) =>
    gone.some(
      ({ first, last }) =>
        place >= (lines[first - 1] === '' ? first - 1 : first) && place <= last,
    );
  return lines.filter((_, place) => !isGone(place)).join('\n');
}

/** The policy without a team rule and its tests. */
export function withoutRule(draft: PolicyDraft, name: string): PolicyDraft {
  return {
    text: without(draft.text, ({ teamRule }) => teamRule === name),
    tests: without(draft.tests, rule => rule.name.startsWith(testsOf(name))),
  };
}

/** The policy with a team rule and its tests, instead of an older one of this name. */
export function withRule(
  draft: PolicyDraft,
  rule: PolicyDraft & { name: string },
): PolicyDraft {
  const rest = withoutRule(draft, rule.name);
  const joined = (part: keyof PolicyDraft) =>
    `${rest[part].trimEnd() || EMPTY[part]}\n\n${rule[part]}\n`;
  return { text: joined('text'), tests: joined('tests') };
}

/** The policy with another last day for a team rule. Undefined if the rule has no day as a text. */
export function withLastDay(
  { text, tests }: PolicyDraft,
  name: string,
  until: string,
): PolicyDraft | undefined {
  const rule = regoRules(text).find(({ teamRule }) => teamRule === name);
  const lines = linesOf(text);
  const place = lines.findIndex(
    (line, at) =>
      rule &&
      at >= rule.first &&
      at <= rule.last &&
      UNTIL.test(line.replace(/^\s*#.*/, '')),
  );
  if (place < 0) return undefined;
  const changed = lines.map((line, at) =>
    at === place ? line.replace(UNTIL, `$1${until}"`) : line,
  );
  return { text: changed.join('\n'), tests };
}
