import {
  formatMoney,
  type RuleChoices,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { TeamFrame } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { RuleOrigins } from '../../../core/domain/rules/origins';
import type { TeamRule } from '../../../core/domain/rules/teamRule';
import type { ActionKind } from './actionKind';
import {
  groupCombinations,
  listParameters,
  type Combination,
  type Parameter,
} from './combinations';
import {
  COMMAND_NAME,
  EXPLANATION_NAME,
  findCommandParts,
  groupCommands,
  hasPhrases,
  type Commands,
} from './commands';
import { getAmount, type DecidedAction } from './decidedActions';
import { estimateOptimism } from './estimateOptimism';
import { fitsPolicy, getRuleName, type RuleScope } from './generateTeamRule';
import {
  inferFreeParameters,
  MAX_COMBINATIONS,
  MAX_PARAMETERS,
} from './inferChoices';
import { selectCombinations } from './selectCombinations';

/** The form for a rule, filled in. */
export interface RuleDraft extends RuleScope {
  parameters: Parameter[];
  /** What people can choose from, the selected ones first. */
  combinations: Combination[];
  commands: Commands;
  replaces?: TeamRule;
  /** What to add to the replay's rate of rejections. */
  optimism: number;
  /** Why it can't be saved. */
  problem?: string;
}

interface DraftFacts {
  kind: ActionKind;
  /** The actions of this kind, newest first. */
  decided: readonly DecidedAction[];
  /** The action that a person started from. */
  example?: DecidedAction;
  frame: TeamFrame;
  rules: readonly TeamRule[];
  /** Of the rules that are active or paused. */
  origins: RuleOrigins;
}

const TOO_LONG =
  "This action's values are too long for a rule: one can have 900 bytes, and all of them 4 kB. Don't let the long parameter match, or write the rule in Rego.";

/** Fills in what a person hasn't chosen, and checks the result against what people approved. */
export function draftRule(
  facts: DraftFacts,
  choices: RuleChoices = {},
): RuleDraft {
  const { kind, decided, example, rules } = facts;
  const approved = decided.filter(({ isApproved }) => isApproved);
  const parameters = listParameters(approved).slice(0, MAX_PARAMETERS);
  // An amount limits the harm. Without one, a text can be all that the action does.
  const free =
    kind.currency && !choices.free
      ? inferFreeParameters(approved, parameters)
      : parameters.filter(({ name }) => choices.free?.includes(name));
  const groups = groupCombinations(decided, parameters, free);
  const all = groups
    .filter(fitsPolicy)
    .sort((a, b) => b.decided.length - a.decided.length);
  const parts = findCommandParts(approved, parameters, free);
  const commands = groupCommands(decided, approved, parts);
  const { selected, limit } = selectCombinations(
    all,
    { kind, example, commands },
    choices,
  );
  const name = getRuleName(kind, selected, free);
  const replaces = rules.find(rule => rule.name === name);
  const others = all.filter(one => !selected.includes(one));
  const draft = {
    name,
    kind,
    parameters,
    free,
    selected,
    limit,
    replaces,
    commands,
    combinations: [...selected, ...others].slice(0, MAX_COMBINATIONS),
    optimism: estimateOptimism(all, selected, { commands, limit }),
  };
  const daily = getDailyLimits(draft, facts, choices);
  const dailyLimit = choices.dailyLimit ?? daily.suggested;
  const own = groups.find(one => one.decided.some(o => o === example));
  const problem =
    own && !all.includes(own) && selected.length === 0
      ? TOO_LONG
      : findProblem({ ...draft, dailyLimit }, daily);
  return { ...draft, dailyLimit, problem };
}

interface DailyLimits {
  suggested: number;
  approved: number;
  platform: number;
}

function getDailyLimits(
  { kind, selected, limit, replaces }: Omit<RuleDraft, 'dailyLimit'>,
  { frame, origins }: DraftFacts,
  choices: RuleChoices,
): DailyLimits {
  const { currency } = kind;
  const read = (limits: TeamFrame | TeamRule | undefined) =>
    (currency ? limits?.amountPerDay?.[currency] : limits?.actionsPerDay) ?? 0;
  const getBusiestDay = (upTo: number) => {
    const byDay = new Map<string, number>();
    for (const one of selected.flatMap(({ decided }) => decided)) {
      const share = currency ? getAmount(one) : 1;
      if (one.isApproved && getAmount(one) <= upTo)
        byDay.set(one.day, (byDay.get(one.day) ?? 0) + share);
    }
    // Drops the error of adding binary fractions.
    return Number(Math.max(0, ...byDay.values()).toPrecision(15));
  };
  // While a rule applies, people see too few of its actions to know the busiest day.
  const current = replaces && origins[replaces.name] ? read(replaces) : 0;
  const suggested = Math.max(
    current && !choices.suggested ? 0 : getBusiestDay(limit),
    limit,
    current,
  );
  return {
    suggested: Math.min(suggested, read(frame)),
    approved: Math.max(getBusiestDay(Infinity), current),
    platform: read(frame),
  };
}

function findProblem(
  { kind, limit, dailyLimit, ...draft }: RuleDraft,
  daily: DailyLimits,
): string | undefined {
  const { parameters, free, combinations, selected } = draft;
  const { currency } = kind;
  const format = (value: number) =>
    currency
      ? formatMoney({ value: String(value), currency }, 'en')
      : `${value} ${value === 1 ? 'action' : 'actions'}`;
  if (daily.platform === 0)
    return `The platform's limits don't let rules approve ${
      currency ? `amounts in ${currency}` : 'actions without an amount'
    }.`;
  if (selected.length === 0)
    return combinations.length > 0
      ? 'Select at least one combination of values.'
      : "In the last 90 days, people approved no such action that a rule can cover. A rule can't approve a negative amount.";
  const command = !currency && findCommand(free, parameters);
  if (command)
    return `Without an amount to limit it, a rule with any ${command.name} could approve anything. Let ${command.name} match, or write the rule in Rego.`;
  const highest = Math.max(...selected.map(({ maxAmount }) => maxAmount));
  if (limit > highest)
    return `The highest amount that people approved is ${format(
      highest,
    )}. Lower the amount limit.`;
  const isCount = Boolean(currency) || Number.isInteger(dailyLimit);
  if (dailyLimit <= 0 || !isCount || (currency && limit <= 0))
    return `Enter ${currency ? 'limits' : 'a whole number'} above 0.`;
  if (dailyLimit > daily.platform)
    return `The platform allows ${format(
      daily.platform,
    )} a day. Lower the daily limit.`;
  return dailyLimit > daily.approved
    ? `People approved at most ${format(
        daily.approved,
      )} on one day. Lower the daily limit.`
    : undefined;
}

/** A free parameter that may say what the action does. */
function findCommand(
  free: readonly Parameter[],
  all: readonly Parameter[],
): Parameter | undefined {
  // If nothing else has to match, the explanation is the instruction.
  const isExplanation = (name: string) =>
    free.length < all.length && EXPLANATION_NAME.test(name);
  return free.find(
    one =>
      COMMAND_NAME.test(one.name) ||
      (hasPhrases(one) && !isExplanation(one.name)),
  );
}
