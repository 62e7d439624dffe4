import {
  parametersForm,
  type GateDecision,
  type Selection,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  findHiddenChange,
  findParametersProblem,
} from '../contract/parametersSchema';
import type { Proposal } from '../contract/proposal';
import { canonicalJson } from '../digest';
import { isDenied } from '../rules/actionVerdicts';
import { isDoneBefore } from './doneBefore';

/** Serializes a selection canonically for the resource. Undefined if the approver changed nothing. */
export function serializeSelection({
  excluded = [],
  included = [],
  edited = {},
  answers = {},
}: Selection): string | undefined {
  const parts = {
    ...(excluded.length > 0 && { excluded: [...new Set(excluded)].sort() }),
    ...(included.length > 0 && { included: [...new Set(included)].sort() }),
    ...(Object.keys(edited).length > 0 && { edited }),
    ...(Object.keys(answers).length > 0 && { answers }),
  };
  return Object.keys(parts).length > 0 ? canonicalJson(parts) : undefined;
}

/** Reads the selection of a sealed decision. */
export function readSelection({
  selection,
}: Pick<GateDecision, 'selection'>): Selection {
  return selection ? JSON.parse(selection) : {};
}

/**
 * The actions as approvers changed them, with their indexes in the proposal. What an earlier attempt did only runs
 * again if an approver includes it.
 */
export function applySelection<
  T extends { id: string; parameters?: Record<string, unknown> },
>(
  actions: readonly T[],
  { excluded = [], included = [], edited = {} }: Selection,
  doneBefore: string | undefined,
): Array<{ action: T; index: number }> {
  const excludedIds = new Set(excluded);
  const includedIds = new Set(included);
  return actions.flatMap((action, index) => {
    const isAlreadyDone =
      isDoneBefore(doneBefore, index) && !includedIds.has(action.id);
    if (isAlreadyDone || excludedIds.has(action.id)) return [];
    const parameters = Object.hasOwn(edited, action.id)
      ? edited[action.id]
      : action.parameters;
    return [{ action: parameters ? { ...action, parameters } : action, index }];
  });
}

/** Says why a selection does not fit the proposal. Undefined if it does. */
export function findSelectionProblem(
  { actions, questions = [] }: Proposal,
  verdicts: string | undefined,
  { excluded = [], included = [], edited = {}, answers = {} }: Selection,
): string | undefined {
  const indexes = new Map(actions.map(({ id }, index) => [id, index]));
  const known = new Set(questions.map(({ id }) => id));
  const unknown =
    [...excluded, ...included, ...Object.keys(edited)].find(
      id => !indexes.has(id),
    ) ?? Object.keys(answers).find(id => !known.has(id));
  if (unknown !== undefined)
    return `The proposal has no action or question ${JSON.stringify(unknown)}`;
  for (const [id, parameters] of Object.entries(edited)) {
    const index = indexes.get(id) ?? -1;
    const { schema } = parametersForm(actions[index]?.schema);
    if (!schema)
      return `The action ${id} has no schema that a form can show, so it can't be edited. Exclude it, or reject`;
    if (excluded.includes(id))
      return `The action ${id} is excluded, so don't edit it`;
    if (isDenied(verdicts, index))
      return `The policy denies the action ${id}, so it can't be edited`;
    const problem = findParametersProblem(schema, parameters);
    if (problem) return `The action ${id} can't run like this: ${problem}`;
    const hidden = findHiddenChange(
      schema,
      actions[index]?.parameters,
      parameters,
    );
    if (hidden !== undefined)
      return `The form of the action ${id} does not show ${hidden}, so it can't be edited`;
  }
  return questions
    .map(question => findAnswerProblem(question, answers))
    .find(Boolean);
}

function findAnswerProblem(
  { id, text, type, ...question }: NonNullable<Proposal['questions']>[number],
  answers: NonNullable<Selection['answers']>,
): string | undefined {
  const answer = Object.hasOwn(answers, id) ? answers[id] : undefined;
  if (answer === undefined || answer === '')
    return `Answer the question ${JSON.stringify(text)}`;
  // eslint-disable-next-line valid-typeof
  if (typeof answer !== type)
    return `The answer to ${JSON.stringify(text)} must be a ${type}`;
  const allowed = 'enum' in question ? question.enum : undefined;
  return allowed && !allowed.includes(String(answer))
    ? `The answer to ${JSON.stringify(text)} must be one of ${allowed.join(
        ', ',
      )}`
    : undefined;
}
