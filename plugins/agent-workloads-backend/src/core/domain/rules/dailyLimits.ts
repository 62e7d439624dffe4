import {
  addAmounts,
  formatMoney,
  type Money,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { TeamFrame } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { AutoApproval, PolicySource, TeamRule } from './teamRule';

/** The controller reads all of a day's auto-approvals to count them. */
export const MAX_ACTIONS_PER_DAY = 10_000;
export const MAX_AMOUNT_PER_DAY = 1e15;

export type TeamRuleLimits = Pick<TeamRule, 'amountPerDay' | 'actionsPerDay'>;

/** What was auto-approved. */
export interface AutoApprovalTotals {
  actions: number;
  sums: Money[];
}

/** One day's auto-approvals in a pipeline: per rule, and under the keys below. */
export type DailyUsage = ReadonlyMap<string, AutoApprovalTotals>;

/** No rule has this name. */
export const ALL_RULES = '';

/** Also stands in place of the rule for an action that the policies allow without one. */
export const ALL_AUTO_APPROVALS = '*';

/** Each policy has its own total of all auto-approvals, because each can state its own costs. */
export const TOTAL_KEYS: Record<PolicySource, string> = {
  pipeline: ALL_AUTO_APPROVALS,
  platform: '*platform',
};

export const EMPTY_TOTALS: AutoApprovalTotals = { actions: 0, sums: [] };

/** Exact, like all sums in the backend. */
function sumByCurrency(amounts: readonly Money[]): Money[] {
  const actions = amounts.map(({ value: amount, currency }) => ({
    parameters: { amount, currency },
  }));
  return [...addAmounts(actions).sums];
}

function isAbove(
  amounts: readonly Money[],
  { value, currency }: Money,
): boolean {
  const [over] = sumByCurrency([{ currency, value: `-${value}` }, ...amounts]);
  return !over || !/^(-|0$)/.test(over.value);
}

/**
 * What an action adds to the totals of a policy. A pipeline's cost can raise what the platform counts, but never lower
 * it. Figures in different currencies can't be compared, so both count.
 */
export function listCountedAmounts(
  { amount, costs }: Pick<AutoApproval, 'amount' | 'costs'>,
  source: PolicySource,
): Money[] {
  const own = costs?.[source] ?? amount;
  const counted = own ? [own] : [];
  const stated = costs?.pipeline;
  if (source === 'pipeline' || !stated) return counted;
  const { currency } = stated;
  // If the platform has converted the amount, its cost already covers that much of the original currency.
  const covered = [own, amount].find(money => money?.currency === currency);
  return isAbove([stated], covered ?? { value: '0', currency })
    ? [...counted.filter(money => money.currency !== currency), stated]
    : counted;
}

export function addAutoApprovals(
  usage: DailyUsage,
  autoApprovals: ReadonlyArray<Omit<AutoApproval, 'index'>>,
): DailyUsage {
  const next = new Map(usage);
  const totalKeys = Object.values(TOTAL_KEYS);
  for (const name of new Set([
    ...totalKeys,
    ALL_RULES,
    ...autoApprovals.map(({ rule }) => rule),
  ])) {
    const matching = autoApprovals.filter(({ rule }) =>
      name === ALL_RULES
        ? rule !== ALL_AUTO_APPROVALS
        : name === rule || totalKeys.includes(name),
    );
    const source =
      name === ALL_RULES || name === TOTAL_KEYS.platform
        ? 'platform'
        : 'pipeline';
    const { actions, sums } = usage.get(name) ?? EMPTY_TOTALS;
    next.set(name, {
      actions: actions + matching.length,
      sums: sumByCurrency([
        ...sums,
        ...matching.flatMap(one => listCountedAmounts(one, source)),
      ]),
    });
  }
  return next;
}

/** The limit that one more action would exceed. */
export function findExceededDailyLimit(
  { amountPerDay, actionsPerDay = MAX_ACTIONS_PER_DAY }: TeamRuleLimits,
  { actions, sums }: AutoApprovalTotals,
  amounts: readonly Money[],
): string | undefined {
  if (actions >= actionsPerDay)
    return `${actionsPerDay} ${
      actionsPerDay === 1 ? 'action' : 'actions'
    } a day`;
  if (!amountPerDay) return undefined;
  for (const money of amounts) {
    const { currency } = money;
    if (!Object.hasOwn(amountPerDay, currency))
      return `no amount in ${currency}`;
    const limit = { value: String(amountPerDay[currency]), currency };
    const used = sums.filter(sum => sum.currency === currency);
    if (isAbove([...used, money], limit))
      return `${formatMoney(limit, 'en')} a day`;
  }
  return undefined;
}

/** Names the rule's or the platform's limit that this auto-approval would exceed. Undefined if it is within both. */
export function findDailyLimitBlocker(
  usage: DailyUsage,
  autoApproval: Omit<AutoApproval, 'index'>,
  { frame, rule }: { frame: TeamFrame; rule: TeamRuleLimits },
): string | undefined {
  const ruleLimit = findExceededDailyLimit(
    rule,
    usage.get(autoApproval.rule) ?? EMPTY_TOTALS,
    listCountedAmounts(autoApproval, 'pipeline'),
  );
  if (ruleLimit) return `it allows ${ruleLimit}`;
  const platformLimit = findExceededDailyLimit(
    frame,
    usage.get(ALL_RULES) ?? EMPTY_TOTALS,
    listCountedAmounts(autoApproval, 'platform'),
  );
  return platformLimit && `the platform allows this pipeline ${platformLimit}`;
}

/** The effective limits of a rule. */
export function clampToPlatformLimits(
  rule: TeamRuleLimits,
  frame: TeamFrame | undefined,
): TeamRuleLimits {
  if (!frame) return rule;
  const { amountPerDay = {}, actionsPerDay } = rule;
  const amounts = Object.entries(amountPerDay).map(([currency, max]) => [
    currency,
    Math.min(max, frame.amountPerDay?.[currency] ?? 0),
  ]);
  return {
    amountPerDay: Object.fromEntries(amounts),
    actionsPerDay:
      actionsPerDay &&
      Math.min(actionsPerDay, frame.actionsPerDay ?? MAX_ACTIONS_PER_DAY),
  };
}

/** Limits as the API returns them. */
export function toLimitsView({
  amountPerDay = {},
  actionsPerDay,
}: TeamRuleLimits): {
  amountPerDay: Money[];
  actionsPerDay?: number;
} {
  return {
    amountPerDay: Object.entries(amountPerDay).map(([currency, value]) => ({
      value: String(value),
      currency,
    })),
    ...(actionsPerDay !== undefined && { actionsPerDay }),
  };
}
