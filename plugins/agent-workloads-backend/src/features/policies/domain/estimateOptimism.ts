import type { Combination } from './combinations';
import { getCommand, type Commands } from './commands';
import { getAmount, type DecidedAction } from './decidedActions';
import { isRoutine } from './inferChoices';

/** With this many decisions, a combination's own record counts as much as that of its kind. */
const PRIOR_DECISIONS = 20;
/** One rejection among three decisions says little about a kind. */
const MIN_SAMPLE = 10;

/**
 * How much higher the rate of rejections will be than in the replay. Values are selected because they did well, and
 * among the rare ones that is partly luck. So their rates are shrunk toward the leave-one-out rate of the kind's
 * rare values. The replay also misses the rejections of the same commands with other parameters.
 */
export function estimateOptimism(
  all: readonly Combination[],
  selected: readonly Combination[],
  { commands, limit }: { commands: Commands; limit: number },
): number {
  const listWithin = ({ decided }: { decided: readonly DecidedAction[] }) =>
    decided.filter(one => getAmount(one) <= limit);
  const heldOut = sumRare(all.map(listWithin), listHeldOut);
  const prior = heldOut.rejected / Math.max(heldOut.decided, MIN_SAMPLE);
  const own = selected.map(listWithin);
  const { decided, rejected } = sumRare(own, every => every);
  const missing = prior * decided - rejected;
  const unseen = selected.reduce((sum, one) => {
    const within = listWithin(one);
    const command = listWithin({ decided: getCommand(commands, one) });
    const excess = getRejectedShare(command) - getRejectedShare(within);
    return sum + Math.max(0, excess) * within.length;
  }, 0);
  // Both stand for rejections that these values escaped by luck, so they don't add up.
  return Math.max(missing, unseen) / Math.max(own.flat().length, 1);
}

function getRejectedShare(decided: readonly DecidedAction[]): number {
  const rejected = decided.filter(({ isApproved }) => !isApproved);
  return rejected.length / Math.max(decided.length, 1);
}

/** Counts the picked decisions of each combination, the more the rarer the combination is. */
function sumRare(
  combinations: DecidedAction[][],
  pick: (decided: DecidedAction[]) => DecidedAction[],
): { decided: number; rejected: number } {
  const sum = { decided: 0, rejected: 0 };
  for (const decided of combinations) {
    const weight = PRIOR_DECISIONS / (decided.length + PRIOR_DECISIONS);
    for (const { isApproved } of pick(decided)) {
      sum.decided += weight;
      if (!isApproved) sum.rejected += weight;
    }
  }
  return sum;
}

/** The decisions on values that are routine without them, and so didn't influence their own selection. */
function listHeldOut(decided: readonly DecidedAction[]): DecidedAction[] {
  return [true, false].flatMap(isApproved => {
    const alike = decided.filter(one => one.isApproved === isApproved);
    const others = decided.filter(one => one !== alike[0]);
    return isRoutine(others, Infinity) ? alike : [];
  });
}
