import {
  groupCombinations,
  splitByValue,
  type Parameter,
} from './combinations';
import { countGates, getAmount, type DecidedAction } from './decidedActions';

/** The share of rejections up to which a rule is suggested. */
export const MAX_SUGGESTED_RATE = 0.1;
export const MAX_COMBINATIONS = 100;
/** Keeps the work for a rule small. */
export const MAX_PARAMETERS = 100;

/**
 * The parameters that a rule with an amount limit leaves free: numbers that count up, and as few texts as possible. A
 * text must match as long as most actions still have a combination that recurs.
 */
export function inferFreeParameters(
  approved: readonly DecidedAction[],
  parameters: readonly Parameter[],
): Parameter[] {
  const texts = parameters
    .filter(({ isNumber, values }) => !isNumber && !values.every(isBoolean))
    .sort((a, b) => countDistinct(a) - countDistinct(b));
  let free = [...parameters.filter(isCounter), ...texts];
  let groups = groupCombinations(approved, parameters, free).map(
    one => one.decided,
  );
  // A rule misses about one action for each combination: the first, or the one with a new highest amount.
  const tolerated = Math.max(
    groups.length,
    Math.min(
      approved.length - 1,
      Math.max(5, approved.length * 0.12),
      MAX_COMBINATIONS,
    ),
  );
  for (const text of texts) {
    const split = groups.flatMap(group => splitByValue(group, text));
    if (split.length > tolerated) continue;
    groups = split;
    free = free.filter(other => other !== text);
  }
  return parameters.filter(parameter => free.includes(parameter));
}

/** True if people approved it repeatedly up to this amount, and rejected it no more than now and then. */
export function isRoutine(
  decided: readonly DecidedAction[],
  limit: number,
): boolean {
  const within = decided.filter(one => getAmount(one) <= limit);
  const approved = within.filter(({ isApproved }) => isApproved);
  const { length } = within;
  // Leaving out everything with a rejection would make the rate look lower than it is.
  const tolerated = Math.min(1 + MAX_SUGGESTED_RATE * length, length / 4);
  return countGates(approved) > 1 && length - approved.length <= tolerated;
}

/** A round amount, below the point from which people reject more than now and then. */
export function inferLimit(decided: readonly DecidedAction[]): number {
  // Among equal amounts the rejections come first, so that no limit stops in front of them.
  const sorted = [...decided].sort(
    (a, b) =>
      getAmount(a) - getAmount(b) ||
      Number(a.isApproved) - Number(b.isApproved),
  );
  let [score, best, end] = [0, -Infinity, 0];
  for (const [index, { isApproved }] of sorted.entries()) {
    score += isApproved ? MAX_SUGGESTED_RATE : MAX_SUGGESTED_RATE - 1;
    if (isApproved && score > best) [best, end] = [score, index + 1];
  }
  const amounts = sorted
    .slice(0, end)
    .filter(({ isApproved }) => isApproved)
    .map(getAmount);
  // A few large amounts don't make large amounts routine.
  return roundDown(amounts[Math.floor((amounts.length - 1) * 0.95)] ?? 0);
}

/** E.g. 64 becomes 60, and 170 becomes 150. */
function roundDown(value: number): number {
  const power = Math.floor(Math.log10(value));
  return (
    [9, 8, 7, 6, 5, 4, 3, 2.5, 2, 1.5, 1]
      .map(digits => Number(`${digits}e${power}`))
      .find(round => round <= value) ?? value
  );
}

/** Like an order number: the range that people approved would cover no new action. */
function isCounter({ isNumber, values }: Parameter): boolean {
  if (!isNumber || values.length < 9 || !values.every(Number.isInteger))
    return false;
  const third = Math.ceil(values.length / 3);
  const highest = Math.max(...values.slice(-third).map(Number));
  const above = values.slice(0, third).filter(value => Number(value) > highest);
  return new Set(above).size > third * 0.75;
}

function isBoolean(value: unknown): boolean {
  return typeof value === 'boolean';
}

function countDistinct({ values }: Parameter): number {
  return new Set(values.map(value => JSON.stringify(value))).size;
}
