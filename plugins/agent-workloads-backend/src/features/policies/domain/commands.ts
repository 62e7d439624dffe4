import {
  getValue,
  groupCombinations,
  type Combination,
  type Parameter,
} from './combinations';
import type { DecidedAction } from './decidedActions';

/** For each action, all decisions on the same command. Actions with the same command share one list. */
export type Commands = ReadonlyMap<DecidedAction, readonly DecidedAction[]>;

export const COMMAND_NAME = /(command|cmd)s?$/i;
/** Some tools take the program and its arguments separately. */
const ARGUMENTS_NAME = /^(args|argv|arguments)$/i;
/** The names under which tools take a model's explanation of a call. */
export const EXPLANATION_NAME =
  /^(description|explanation|justification|reason|summary)$/i;

/** An ID is one word. A command is usually several, or a list. */
export function hasPhrases({ values }: Parameter): boolean {
  return values.some(value => /\s|^[[{]/.test(JSON.stringify(value)));
}

/**
 * Groups decisions by the parts of a command, whatever the other parameters say. `covered` are the actions that a rule
 * can approve. Amounts and numbers beyond theirs don't count.
 */
export function groupCommands(
  decided: readonly DecidedAction[],
  covered: readonly DecidedAction[],
  parts: readonly Parameter[],
): Commands {
  const isCovered = new Set(covered);
  const originals = new Map<DecidedAction, DecidedAction>(
    decided.map(one => {
      const parameters = Object.fromEntries(
        parts.map(({ path }, index) => [index, getValue(one, path)]),
      );
      const action = { ...one.action, parameters };
      return [{ ...one, action, isApproved: isCovered.has(one) }, one];
    }),
  );
  const groups = groupCombinations(
    [...originals.keys()],
    parts.map((part, index) => ({ ...part, path: [`${index}`] })),
    [],
  );
  return new Map(
    groups.flatMap(group => {
      const command = group.decided.flatMap(one => originals.get(one) ?? []);
      return command.map(one => [one, command] as const);
    }),
  );
}

/** All decisions on the command of a combination, its own included. */
export function getCommand(
  commands: Commands,
  { decided }: Combination,
): readonly DecidedAction[] {
  return (decided[0] && commands.get(decided[0])) ?? decided;
}

/** Which of the parameters of these actions say what an action does. */
export function findCommandParts(
  actions: readonly DecidedAction[],
  parameters: readonly Parameter[],
  free: readonly Parameter[],
): Parameter[] {
  const isRequired = ({ values }: Parameter) =>
    values.length === actions.length;
  // With or without a timeout, it's the same command.
  const all = parameters.filter(
    one => !free.includes(one) && (!one.isNumber || isRequired(one)),
  );
  const named = all.filter(
    one =>
      one.path.some(key => COMMAND_NAME.test(key)) &&
      (hasPhrases(one) || one.values.some(value => typeof value === 'string')),
  );
  if (named.length > 0)
    return [...named, ...all.filter(({ name }) => ARGUMENTS_NAME.test(name))];
  // Beside an amount, the texts that a model words are free already. The others, even a reason, are categories.
  if (actions.some(({ action }) => action.amount)) return all;
  const facts = all.filter(({ name }) => !EXPLANATION_NAME.test(name));
  const required = facts.filter(isRequired);
  const candidates = [required.filter(hasPhrases), required, facts];
  return candidates.find(({ length }) => length > 0) ?? all;
}
