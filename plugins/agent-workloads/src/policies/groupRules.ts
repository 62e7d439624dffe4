import type {
  ApprovalRules,
  PipelineRules,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Rule } from './formatRules';

/** What decides which rules can apply. */
export type RuleContext = { terms?: ApprovalRules; takesUrls?: boolean };

export type RuleGroup = NonNullable<Rule['verdict']> | 'other' | 'unlikely';

/* Reason codes of the shipped policy. */
const USES_THRESHOLD = [
  'confidence',
  'confidence-low',
  'action-confidence-low',
];
const STRICT_ONLY = ['destructive-unknown', 'action-confidence-low'];
const WEB_PAGE_CODES = [
  'domain-not-allowed',
  'pages-unknown',
  'pages-hopeless',
  'pages-failed',
];

const hasOnly = ({ source, codes }: Rule, known: string[]): boolean =>
  source === 'platform' &&
  codes.length > 0 &&
  codes.every(code => known.includes(code));

/** A pipeline that asks people by default can still have team rules to manage, or launches in another mode. */
export const usesAutoApproval = (
  { terms }: RuleContext,
  rules: PipelineRules | undefined,
): boolean =>
  terms?.mode !== 'Manual' ||
  Boolean(rules?.teamRules.length || rules?.autoApprovals?.today.actions);

/** Where every run needs approval anyway, only the platform's rejections change anything. */
export const isMoot = (
  { source, verdict }: Rule,
  { mode }: ApprovalRules,
): boolean =>
  mode === 'Manual' &&
  source === 'platform' &&
  (verdict === 'allow' || verdict === 'review');

/** The heading under which a rule is listed. */
export function getRuleGroup(
  rule: Rule,
  { terms = {}, takesUrls }: RuleContext,
): RuleGroup {
  const isUnlikely =
    isMoot(rule, terms) ||
    (terms.threshold !== undefined && hasOnly(rule, ['threshold-unknown'])) ||
    (terms.opaPolicy === 'permissive' && hasOnly(rule, STRICT_ONLY)) ||
    (takesUrls === false && hasOnly(rule, WEB_PAGE_CODES));
  return isUnlikely ? 'unlikely' : (rule.verdict ?? 'other');
}

/** E.g. "95%" for "0.95". */
export const formatThreshold = (threshold: string): string =>
  `${Number((Number(threshold) * 100).toFixed(4))}%`;

/** Puts the pipeline's number into a title that only says "threshold". */
export function withThreshold(rule: Rule, { terms }: RuleContext): Rule {
  if (!terms?.threshold || !hasOnly(rule, USES_THRESHOLD)) return rule;
  const number = `$& of ${formatThreshold(terms.threshold)}`;
  return { ...rule, title: rule.title?.replace(/\bthreshold\b/, number) };
}
