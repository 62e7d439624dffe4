import {
  formatMoney,
  type RuleChoices,
  type RuleOffer,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeDigest } from '../../core/domain/digest';
import { toLimitsView } from '../../core/domain/rules/dailyLimits';
import { addDays } from '../../core/domain/rules/days';
import type { NewRule } from './addRule';
import { describeCombination } from './domain/combinations';
import { getCommand } from './domain/commands';
import {
  countGates,
  getAmount,
  type DecidedAction,
} from './domain/decidedActions';
import { draftRule, type RuleDraft } from './domain/draftRule';
import { getRuleVersion } from './domain/editRules';
import {
  findSizeProblem,
  generateTeamRule,
  RULE_LIFETIME_DAYS,
} from './domain/generateTeamRule';
import { MAX_SUGGESTED_RATE } from './domain/inferChoices';
import {
  createEmptyEffect,
  replayRule,
  type Decisions,
  type KindHistory,
  type RuleHistory,
} from './ruleHistory';

/** A rule that can be added, and the form that shows it. */
export interface RuleProposal {
  rule: NewRule;
  offer: Omit<RuleOffer, 'actionId' | 'mayTake'>;
  /** How many actions all rules together would have approved with it. */
  autoApproved: number;
  blocker?: string;
}

/** Fewer gates say little about the next one. */
const MIN_GATES = 10;
/** How many gates a rule links to as its origin. */
const MAX_ORIGIN_LINKS = 25;

export function previewRule(
  history: RuleHistory,
  past: KindHistory & { example?: DecidedAction },
  choices?: RuleChoices,
): Promise<RuleProposal> {
  const { rules, team } = history;
  const draft = draftRule({ ...past, ...team, rules }, choices);
  return propose(history, draft, past.example);
}

/**
 * The rule for this kind if it is worth suggesting, and otherwise why not. `examples` are the actions that it may be
 * suggested for. It has to cover one of them that no rule covers yet.
 */
export async function suggestRule(
  history: RuleHistory,
  { autoApproved }: Decisions,
  past: KindHistory,
  examples: readonly DecidedAction[] = past.decided,
): Promise<{ reason: string } | (RuleProposal & { example: DecidedAction })> {
  const { rules, team } = history;
  const isNew = (one: DecidedAction) => one.isApproved && !one.isCovered;
  const open = countGates(past.decided.filter(isNew));
  const isCovered = past.decided.some(one => one.isCovered);
  const tooFew = (gates: number, what: string) => ({
    reason: `A suggestion needs ${MIN_GATES} gates at which people approved ${what}${
      isCovered ? ' that no rule covers' : ''
    }. So far there ${gates === 1 ? 'is 1' : `are ${gates}`}.`,
  });
  if (open < MIN_GATES) return tooFew(open, 'such actions');
  const draft = draftRule({ ...past, ...team, rules }, { suggested: true });
  if (draft.selected.length === 0)
    return {
      reason:
        'The values of these actions differ each time, or people often reject them.',
    };
  if (draft.problem) return { reason: draft.problem };
  const matched = draft.selected
    .flatMap(({ decided }) => decided)
    .filter(one => isNew(one) && getAmount(one) <= draft.limit);
  const example = examples.find(one => matched.includes(one));
  const { currency } = draft.kind;
  const upTo = currency
    ? ` of up to ${formatMoney({ value: String(draft.limit), currency }, 'en')}`
    : '';
  if (countGates(matched) < MIN_GATES || !example)
    return tooFew(countGates(matched), `actions${upTo} with recurring values`);
  const proposal = await propose(history, draft);
  const { problem, approved, rejected, spared } = proposal.offer;
  if (problem) return { reason: problem };
  if (rejected > MAX_SUGGESTED_RATE * (approved + rejected))
    return {
      reason: `People rejected ${rejected} of the ${
        approved + rejected
      } actions that a rule would approve, which is more than one in ten.`,
    };
  if (spared === 0 || proposal.autoApproved - autoApproved < MIN_GATES)
    return {
      reason: `A new rule would save too few approvals. ${
        proposal.blocker ?? ''
      }`.trim(),
    };
  return { ...proposal, example };
}

async function propose(
  history: RuleHistory,
  draft: RuleDraft,
  example?: DecidedAction,
): Promise<RuleProposal> {
  const { kind, limit, dailyLimit, replaces } = draft;
  const { currency } = kind;
  const until = addDays(history.today, RULE_LIFETIME_DAYS);
  const generated = generateTeamRule(draft, until);
  const { name, title, text, tests, free, limits } = generated;
  const refusal = draft.problem ?? findSizeProblem(generated);
  const { approvedAt, autoApproved, blocker, ...effect } = refusal
    ? createEmptyEffect()
    : await replayRule(history, generated);
  const { approved, rejected } = effect;
  const expectedRate =
    approved > 0
      ? Math.min(1, rejected / (approved + rejected) + draft.optimism)
      : undefined;
  const base = getRuleVersion(history.policy.text, name);
  // A rule that is only narrower than what people approved is fine, and so is any tightening.
  const unused = blocker
    ? `The rule wouldn't have approved anything. ${blocker}`
    : rejected > 0 &&
      !replaces &&
      'People rejected everything that the rule would have approved.';
  const overlaps = history.rules.find(
    other => other.name !== name && example?.matchedBy?.includes(other.name),
  );
  return {
    autoApproved,
    blocker,
    rule: {
      name,
      title,
      text,
      tests,
      gates: approvedAt.slice(0, MAX_ORIGIN_LINKS),
      acceptedRate: expectedRate,
      base,
    },
    offer: {
      ...effect,
      ...toLimitsView(limits),
      free,
      dailyLimit,
      until,
      text,
      // A new rejection changes what the author accepts.
      id: computeDigest({ text, rejected, base }),
      expectedRate,
      kind: kind.name,
      kindSource: kind.source,
      limit: currency ? { value: String(limit), currency } : undefined,
      parameters: draft.parameters.map(parameter => ({
        name: parameter.name,
        isFree: draft.free.includes(parameter),
      })),
      combinations: describeCombinations(draft),
      problem: refusal ?? ((approved === 0 && unused) || undefined),
      replaces: replaces && (replaces.title ?? replaces.name),
      overlaps: overlaps && (overlaps.title ?? overlaps.name),
      ...(history.paused.has(name) && { isPaused: true }),
    },
  };
}

function describeCombinations(draft: RuleDraft): RuleOffer['combinations'] {
  const { combinations, commands, selected, limit, kind } = draft;
  const { currency } = kind;
  return combinations.map(combination => {
    const { id, decided, maxAmount } = combination;
    const within = decided.filter(one => getAmount(one) <= limit);
    const approved = within.filter(({ isApproved }) => isApproved).length;
    const values = describeCombination(combination);
    if (values.length === 0 && combinations.length > 1)
      values.push('no other values');
    if (currency && maxAmount < limit)
      values.push(
        `up to ${formatMoney({ value: String(maxAmount), currency }, 'en')}`,
      );
    const rejected = getCommand(commands, combination).filter(
      one => !one.isApproved && getAmount(one) <= limit,
    ).length;
    const isSelected = selected.includes(combination);
    return { id, values, approved, rejected, isSelected };
  });
}
