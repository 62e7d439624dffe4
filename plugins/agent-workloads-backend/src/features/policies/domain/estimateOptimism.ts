import type { Combination } from './combinations';
import { getAmount, type DecidedAction } from './decidedActions';
import { isRoutine } from './inferChoices';

/** With this many decisions, a combination's own record counts as much as that of its kind. */
const PRIOR_DECISIONS = 20;

/**
 * How much higher the rate of rejections will be than in the replay. Values are selected because they did well, and
 * among the rare ones that is partly luck. So their rates are shrunk toward the leave-one-out rate of the kind.
 */
export function estimateOptimism(
  all: readonly Combination[],
  selected: readonly Combination[],
  limit: number,
): number {
  const listWithin = ({ decided }: Combination) =>
    decided.filter(one => getAmount(one) <= limit);
  const heldOut = all.map(listWithin).flatMap(listHeldOut);
  const prior =
    countRejected(heldOut) / Math.max(heldOut.length, PRIOR_DECISIONS);
  let [missing, total] = [0, 0];
  for (const decided of selected.map(listWithin)) {
    const weight = PRIOR_DECISIONS / (decided.length + PRIOR_DECISIONS);
    missing += weight * (prior * decided.length - countRejected(decided));
    total += decided.length;
  }
  return missing > 0 ? missing / total : 0;
}

/** The decisions on values that are routine without them, and so didn't influence their own selection. */
function listHeldOut(decided: readonly DecidedAction[]): DecidedAction[] {
  return [true, false].flatMap(isApproved => {
    const alike = decided.filter(one => one.isApproved === isApproved);
    const others = decided.filter(one => one !== alike[0]);
    return isRoutine(others, Infinity) ? alike : [];
  });
}

function countRejected(decided: readonly DecidedAction[]): number {
  return decided.filter(({ isApproved }) => !isApproved).length;
}
