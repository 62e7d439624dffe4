import type { PipelineRules } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyReason,
  TeamFrame,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { RegoRule } from '../../../core/domain/rules/parseRegoRules';

type Rule = PipelineRules['rules'][number];

/** The shipped policy collects its reasons in these rules. */
const VERDICT_BY_RULE_NAME = new Map<string, Rule['verdict']>([
  ['approvals', 'allow'],
  ['reviews', 'review'],
  ['objection', 'review'],
  ['denials', 'deny'],
]);

/** Undefined if the rule's text doesn't settle it. A literal "allow" says nothing: it also wraps verdicts on actions. */
function inferVerdict(
  { name, body }: RegoRule,
  source: Rule['source'],
): Rule['verdict'] {
  const named = (['review', 'deny'] as const).filter(verdict =>
    body.includes(`"${verdict}"`),
  );
  if (named.length > 0) return named.length === 1 ? named[0] : undefined;
  return source === 'platform' ? VERDICT_BY_RULE_NAME.get(name) : undefined;
}

/**
 * Describes the rules of one policy for display. `reasons` is sorted newest first. A reason code that no rule in the
 * text declares is listed as a rule too.
 */
export function describePolicyRules(facts: {
  source: Rule['source'];
  parsedRules: readonly RegoRule[];
  reasons: readonly PolicyReason[];
  frame?: TeamFrame;
}): Rule[] {
  const { source, parsedRules, reasons, frame } = facts;
  const titled = parsedRules
    .filter(({ title, teamRule }) => title && !teamRule)
    .map(rule => ({ ...rule, verdict: inferVerdict(rule, source) }));
  const named = new Set(titled.flatMap(({ codes }) => codes));
  const others = new Set([
    ...parsedRules.flatMap(({ codes, teamRule }) => (teamRule ? [] : codes)),
    ...reasons.map(({ code }) => code),
  ]);
  const untitled = [...others]
    .filter(code => !named.has(code))
    .map(code => ({ codes: [code], title: undefined, verdict: undefined }));
  return [...titled, ...untitled].map(({ title, codes, verdict }) => {
    const last = reasons.find(({ code }) => codes.includes(code));
    return {
      source,
      codes,
      title,
      verdict,
      message: last?.message,
      wouldPass: last?.wouldPass,
      mayOverrule:
        codes.length > 0 && codes.every(code => frame?.reasons.includes(code)),
    };
  });
}
