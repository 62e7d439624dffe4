import {
  addAmounts,
  formatMoney,
  type Money,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { TeamFrame } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Pass, TeamRule } from './teamRule';

/** The portal reads all passes of a day to count them. */
export const MOST_PER_DAY = 10_000;

export type Limits = Pick<TeamRule, 'amountPerDay' | 'actionsPerDay'>;

/** What team rules passed. */
export interface Passed {
  actions: number;
  sums: Money[];
}

/** What passed on one day in a pipeline: by all rules, and by each one. */
export type Spent = ReadonlyMap<string, Passed>;

/** No rule has this name. */
export const ALL_RULES = '';

export const NOTHING: Passed = { actions: 0, sums: [] };

/** Exact, as all sums of the portal. */
function sumsOf(amounts: readonly Money[]): Money[] {
  const actions = amounts.map(({ value: amount, currency }) => ({
    parameters: { amount, currency },
  }));
  return [...addAmounts(actions).sums];
}

export function withPasses(
  spent: Spent,
  passes: ReadonlyArray<Omit<Pass, 'place'>>,
): Spent {
  const next = new Map(spent);
  for (const name of new Set([ALL_RULES, ...passes.map(({ rule }) => rule)])) {
    const own = passes.filter(({ rule }) => [rule, ALL_RULES].includes(name));
    const { actions, sums } = spent.get(name) ?? NOTHING;
    next.set(name, {
      actions: actions + own.length,
      sums: sumsOf([...sums, ...own.flatMap(({ amount }) => amount ?? [])]),
    });
  }
  return next;
}

/** The limit that one more action would exceed. */
function exceeded(
  { amountPerDay, actionsPerDay = MOST_PER_DAY }: Limits,
  { actions, sums }: Passed,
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
  const [over] = sumsOf([
    { currency, value: `-${limit.value}` },
    ...used,
    money,
  ]);
  if (over && /^(-|0$)/.test(over.value)) return undefined;
  return `${formatMoney(limit, 'en')} a day`;
}

/** Names the limit of the rule or of the frame that this pass would exceed. Undefined if there is room. */
export function whyNoRoom(
  spent: Spent,
  { rule: name, amount }: Omit<Pass, 'place'>,
  { frame, rule }: { frame: TeamFrame; rule: Limits },
): string | undefined {
  const ofRule = exceeded(rule, spent.get(name) ?? NOTHING, amount);
  if (ofRule) return `it allows ${ofRule}`;
  const ofFrame = exceeded(frame, spent.get(ALL_RULES) ?? NOTHING, amount);
  return ofFrame && `the platform allows this pipeline ${ofFrame}`;
}

/** The limits of a rule, as far as they count. */
export function inFrame(rule: Limits, frame: TeamFrame | undefined): Limits {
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
      Math.min(actionsPerDay, frame.actionsPerDay ?? MOST_PER_DAY),
  };
}

/** Limits as the API says them. */
export function limitsView({ amountPerDay = {}, actionsPerDay }: Limits): {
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
