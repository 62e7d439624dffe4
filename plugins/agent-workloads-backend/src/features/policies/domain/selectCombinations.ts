import type { RuleChoices } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { canonicalJson } from '../../../core/domain/digest';
import type { ActionKind } from './actionKind';
import type { Combination } from './combinations';
import { getCommand, type Commands } from './commands';
import { getAmount, type DecidedAction } from './decidedActions';
import { getRuleName } from './generateTeamRule';
import { inferLimit, isRoutine, MAX_COMBINATIONS } from './inferChoices';

/** The combinations and the amount limit that a person chose, or else those that the form starts with. */
export function selectCombinations(
  all: Combination[],
  {
    kind,
    example,
    commands,
  }: { kind: ActionKind; example?: DecidedAction; commands: Commands },
  choices: RuleChoices,
): { selected: Combination[]; limit: number } {
  // With or without a timeout, it's the same command, so such combinations are judged together.
  const families = new Map<string, DecidedAction[]>();
  const toFamily = ({ values }: Combination) => canonicalJson(values);
  for (const one of all) {
    const key = toFamily(one);
    families.set(key, [...(families.get(key) ?? []), ...one.decided]);
  }
  const listRoutine = (limit: number) => {
    const routineCommands = new Set(
      [...new Set(commands.values())].filter(one => isRoutine(one, limit)),
    );
    return all.filter(one => {
      const family = families.get(toFamily(one)) ?? [];
      // A rule without an amount is added to the others, so it leaves out what they cover.
      const open = one.decided.filter(o => kind.currency || !o.isCovered);
      return (
        routineCommands.has(getCommand(commands, one)) &&
        // Approvals with other parameters don't make up for rejections with these.
        isRoutine(family, limit) &&
        open.length * 2 > one.decided.length
      );
    });
  };
  // A rule with an amount replaces the last one, so it starts with what that one approves.
  const replaced = kind.currency && getRuleName(kind, [], []);
  const isReplaced = (one: DecidedAction) =>
    one.matchedBy?.some(name => name === replaced);
  const isKept = (one: DecidedAction) =>
    isReplaced(one) || (one === example && !choices.suggested);
  const kept = all.filter(({ decided }) => decided.some(isKept));
  // Somebody who starts from one command, or changes a rule, expects no more than that.
  const isWide =
    choices.suggested ||
    (kind.currency && !all.some(({ decided }) => decided.some(isReplaced)));
  const getLimit = (combinations: Combination[]) => {
    const decided = combinations.flatMap(one => one.decided);
    const amounts = decided
      .filter(o => o.isApproved && isKept(o))
      .map(getAmount);
    return (
      choices.limit ?? Math.max(isWide ? inferLimit(decided) : 0, ...amounts)
    );
  };
  const choose = (limit: number) => {
    const { combinations: ids } = choices;
    if (ids) return all.filter(({ id }) => ids.includes(id));
    const routine = isWide ? listRoutine(limit) : [];
    return [...new Set([...kept, ...routine])].slice(0, MAX_COMBINATIONS);
  };
  if (!kind.currency) return { selected: choose(0), limit: 0 };
  // Small amounts show which values people object to. Those must not pull down the limit of the others.
  const amounts = all
    .flatMap(({ decided }) => decided.map(getAmount))
    .sort((a, b) => a - b);
  const median = amounts[Math.floor(amounts.length / 2)] ?? 0;
  const selected = choose(getLimit(choose(median)));
  return { selected, limit: getLimit(selected) };
}
