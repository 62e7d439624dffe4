import {
  addAmounts,
  formatMoney,
  type Money,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { TeamFrame } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { AutoApproval, TeamRule } from './teamRule';

/** The portal reads all passes of a day to count them. */
export const MAX_ACTIONS_PER_DAY = 10_000;

export type TeamRuleLimits = Pick<TeamRule, 'amountPerDay' | 'actionsPerDay'>;

/** What team rules passed. */
export interface AutoApprovalTotals {
  actions: number;
  sums: Money[];
}

/** What passed on one day in a pipeline: by all rules, and by each one. */
export type DailyUsage = ReadonlyMap<string, AutoApprovalTotals>;

/** No rule has this name. */
export const ALL_RULES = '';

export const EMPTY_TOTALS: AutoApprovalTotals = { actions: 0, sums: [] };

/** Exact, as all sums of the portal. */
function sumByCurrency(amounts: readonly Money[]): Money[] {
  const actions = amounts.map(({ value: amount, currency }) => ({
    parameters: { amount, currency },
  }));
  return [...addAmounts(actions).sums];
}

export function addAutoApprovals(
  spent: DailyUsage,
  passes: ReadonlyArray<Omit<AutoApproval, 'place'>>,
): DailyUsage {
  const next = new Map(spent);
  for (const name of new Set([ALL_RULES, ...passes.map(({ rule }) => rule)])) {
    const own = passes.filter(({ rule }) => [rule, ALL_RULES].includes(name));
    const { actions, sums } = spent.get(name) ?? EMPTY_TOTALS;
    next.set(name, {
      actions: actions + own.length,
      sums: sumByCurrency([
        ...sums,
        ...own.flatMap(({ amount }) => amount ?? []),
      ]),
    });
  }
  return next;
}

/** The limit that one more action would exceed. */
function findExceededDailyLimit(
  { amountPerDay, actionsPerDay = MAX_ACTIONS_PER_DAY }: TeamRuleLimits,
  { actions, sums }: AutoApprovalTotals,
  money?: Money,
): string | undefined {
  if (actions >= actionsPerDay)
    return `${actionsPerDay} ${
      actionsPerDay === 1 ? 'action' : 'actions'
    } a day`;
  if (!amountPerDay || !money) return undefined;
  const { currency } = money;
  if (!Object.hasOwn(amountPerDay, currency)) return `no amount in ${currency}`;
  const limit = { value: String(amountPerDay[currency]), currency };
  const used = sums.filter(sum => sum.currency === currency);
  const [over] = sumByCurrency([
    { currency, value: `-${limit.value}` },
    ...used,
    money,
  ]);
  if (over && /^(-|0$)/.test(over.value)) return undefined;
  return `${formatMoney(limit, 'en')} a day`;
}

/** Names the limit of the rule or of the frame that this pass would exceed. Undefined if there is room. */
export function findDailyLimitBlocker(
  spent: DailyUsage,
  { rule: name, amount }: Omit<AutoApproval, 'place'>,
  { frame, rule }: { frame: TeamFrame; rule: TeamRuleLimits },
): string | undefined {
  const ofRule = findExceededDailyLimit(
    rule,
    spent.get(name) ?? EMPTY_TOTALS,
    amount,
  );
  if (ofRule) return `it allows ${ofRule}`;
  const ofFrame = findExceededDailyLimit(
    frame,
    spent.get(ALL_RULES) ?? EMPTY_TOTALS,
    amount,
  );
  return ofFrame && `the platform allows this pipeline ${ofFrame}`;
}

/** The limits of a rule, as far as they count. */
export function clampToPlatformLimits(
  rule: TeamRuleLimits,
  frame: TeamFrame | undefined,
): TeamRuleLimits {
  if (!frame) return rule;
  const { amountPerDay = {}, actionsPerDay } = rule;
  const amounts = Object.entries(amountPerDay).map(([currency, most]) => [
    currency,
    Math.min(most, frame.amountPerDay?.[currency] ?? 0),
  ]);
  return {
    amountPerDay: Object.fromEntries(amounts),
    actionsPerDay:
      actionsPerDay &&
      Math.min(actionsPerDay, frame.actionsPerDay ?? MAX_ACTIONS_PER_DAY),
  };
}

/** Limits as the API says them. */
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
