import {
  addAmounts,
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

function isWithin(limits: Limits, { actions, sums }: Passed, money?: Money) {
  const { amountPerDay, actionsPerDay = MOST_PER_DAY } = limits;
  if (actions > actionsPerDay) return false;
  if (!amountPerDay || !money) return true;
  const { currency } = money;
  const [left] = sumsOf([
    { value: String(-(amountPerDay[currency] ?? 0)), currency },
    ...sums.filter(sum => sum.currency === currency),
  ]);
  return left !== undefined && /^(-|0$)/.test(left.value);
}

/** True if neither the limits of the frame nor those of the rule are exceeded with this pass. */
export function hasRoom(
  spent: Spent,
  pass: Omit<Pass, 'place'>,
  { frame, rule }: { frame: TeamFrame; rule: Limits },
): boolean {
  const next = withPasses(spent, [pass]);
  return (
    isWithin(frame, next.get(ALL_RULES) ?? NOTHING, pass.amount) &&
    isWithin(rule, next.get(pass.rule) ?? NOTHING, pass.amount)
  );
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
