import {
  addAmounts,
  type Money,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyAction } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { MAX_AMOUNT_PER_DAY, type TeamRuleLimits } from './dailyLimits';
import { splitIdentifier } from './unknownFields';

/** Neither is set for an action that has nothing to do with money. */
export interface CountableAmount {
  amount?: Money;
  problem?: string;
}

/** Many people write one thousand as 1.000. */
const AMBIGUOUS_THOUSANDS_PATTERN = /^[1-9]\d{0,2}\.\d{3}$/;

export const NO_AMOUNT_MESSAGE =
  "the daily limit can't count an action without the parameters amount and currency";

/** The amount that counts against daily limits, or why they can't count the action. */
export function readCountableAmount(
  action: PolicyAction,
  { amountPerDay = {} }: TeamRuleLimits,
): CountableAmount {
  const { sums, unreadable } = addAmounts([action]);
  const [amount] = sums;
  const written = action.parameters?.amount;
  if (typeof written === 'string' && AMBIGUOUS_THOUSANDS_PATTERN.test(written))
    return {
      problem: 'the point in the amount could be a thousands separator',
    };
  if (!amount && (unreadable > 0 || written !== undefined))
    return {
      problem:
        "the amount isn't a number with a currency, in the top-level parameters amount and currency",
    };
  const isLimited = Object.keys(amountPerDay).length > 0;
  if (!amount)
    return isLimited && mentionsMoney(action.parameters)
      ? { problem: NO_AMOUNT_MESSAGE }
      : {};
  // Sums of such amounts couldn't be read again, and no limit is that high.
  if (Number(amount.value) > MAX_AMOUNT_PER_DAY)
    return { problem: 'the amount is too large' };
  // A negative amount would free up the limit for other actions.
  return amount.value.startsWith('-')
    ? { problem: 'the amount is negative' }
    : { amount };
}

/** True for a number beside a currency, or in a field such as `amount_cents`, at any depth. */
function mentionsMoney(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const fields = Object.entries(value);
  const has = (name: string, ...words: string[]) =>
    splitIdentifier(name).some(word => words.includes(word));
  const hasCurrency = fields.some(([name]) => has(name, 'currency'));
  return fields.some(([name, inner]) =>
    typeof inner === 'object'
      ? mentionsMoney(inner)
      : /^-?\d[\d.,]*$/.test(String(inner)) &&
        (hasCurrency || has(name, 'amount', 'cents')),
  );
}
