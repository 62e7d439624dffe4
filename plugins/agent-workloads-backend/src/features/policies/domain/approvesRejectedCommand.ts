import { listParameters } from './combinations';
import { findCommandParts, groupCommands } from './commands';
import type { DecidedAction } from './decidedActions';
import { inferFreeParameters, MAX_PARAMETERS } from './inferChoices';

/** People reject almost anything once. */
const MIN_REJECTIONS = 2;

/** True if the rule matches a command that people rejected more often than not. `decided` are of one kind. */
export function approvesRejectedCommand(
  rule: string,
  decided: readonly DecidedAction[],
): boolean {
  const isMatched = ({ matchedBy = [] }: DecidedAction) =>
    matchedBy.includes(rule);
  const matched = decided.filter(isMatched);
  if (matched.length === 0) return false;
  const hasAmount = matched.some(({ action }) => action.amount);
  const known = decided.filter(one => one.isApproved || isMatched(one));
  const parameters = listParameters(known).slice(0, MAX_PARAMETERS);
  const free = hasAmount ? inferFreeParameters(known, parameters) : [];
  const parts = findCommandParts(known, parameters, free);
  const commands = new Set(groupCommands(decided, matched, parts).values());
  return [...commands].some(command => {
    const rejected = command.filter(({ isApproved }) => !isApproved);
    return (
      rejected.length >= MIN_REJECTIONS &&
      rejected.length * 2 > command.length &&
      // A payment isn't a command. If the rule matches its rejections, the replay and the spot checks show them.
      !(hasAmount && rejected.every(isMatched))
    );
  });
}
