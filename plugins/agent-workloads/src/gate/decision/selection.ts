import {
  type AgentQuestion,
  type DecisionView,
  defaultAnswer,
  type PipelineParameter,
  type Proposal,
  type ProposedAction,
  type Selection,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getByteLength } from '../gates';
import {
  isChanged,
  pairParameters,
  type Parameters,
} from '../proposal/parameters';
import {
  isEarly,
  isExcludedByDefault,
  type EvaluatedAction,
} from '../proposal/proposal';
import { getParameterProblem } from '../../form/getParameterProblem';
import type { FieldProblem } from '../../form/fieldProblem';
import {
  getNumberProblem,
  parseNumberInput,
} from '../../form/parseNumberInput';
import { isEqual } from '../../shared/isEqual';

/** A decision as the page edits it. */
export type Draft = {
  /** Ids of actions that must not run. */
  excluded: ReadonlySet<string>;
  /** All parameters of edited actions, by the id of the action. */
  edited: ReadonlyMap<string, Parameters>;
  /** Texts as in the fields, by the id of the question. */
  answers: ReadonlyMap<string, string>;
  comment: string;
};

/** A question of an agent, or a supplied output of a suspend step. */
export type GateQuestion = AgentQuestion & { mayBeEmpty?: boolean };

const MAX_SELECTION_BYTES = 8 * 1024;

const isCurrentApproval = ({ decision, isSuperseded }: DecisionView) =>
  decision === 'approve' && !isSuperseded;

/** The last approval. The next approver starts with its selection. */
export function findLastApproval(
  decisions: readonly DecisionView[],
): DecisionView | undefined {
  return decisions.filter(isCurrentApproval).at(-1);
}

/** The approvals that no longer count, because somebody approved another selection after them. */
export function getReplacedApprovals(
  decisions: readonly DecisionView[],
): readonly DecisionView[] {
  const approvals = decisions.filter(isCurrentApproval);
  return approvals.filter(({ selection = {} }, index) =>
    approvals
      .slice(index)
      .some(later => !isEqual(later.selection ?? {}, selection)),
  );
}

/** What earlier attempts did is excluded, unless an approver includes it. */
export function toDraft(
  selection: Selection = {},
  actions: readonly EvaluatedAction[] = [],
): Draft {
  const { excluded = [], included = [], edited = {}, answers = {} } = selection;
  const done = actions
    .filter(
      action => isExcludedByDefault(action) && !included.includes(action.id),
    )
    .map(({ id }) => id);
  return {
    excluded: new Set([...excluded, ...done]),
    edited: new Map(Object.entries(edited)),
    answers: new Map(
      Object.entries(answers).map(([id, answer]) => [id, String(answer)]),
    ),
    comment: '',
  };
}

/** The backend can begin an action after somebody has changed it in a draft. It runs as it was proposed. */
export function omitEarlyActions(
  draft: Draft,
  actions: readonly EvaluatedAction[],
): Draft {
  const early = new Set(actions.filter(isEarly).map(({ id }) => id));
  if (early.size === 0) return draft;
  return {
    ...draft,
    excluded: new Set([...draft.excluded].filter(id => !early.has(id))),
    edited: new Map([...draft.edited].filter(([id]) => !early.has(id))),
  };
}

/** Excludes all of these actions, or includes them if one was excluded. */
export function toggleActions(draft: Draft, ids: readonly string[]): Draft {
  const excluded = new Set(draft.excluded);
  const included = ids.filter(id => excluded.delete(id)).length > 0;
  if (!included) ids.forEach(id => excluded.add(id));
  return { ...draft, excluded };
}

/** Changes the parameters of an action. Its own parameters undo the change. */
export function withEdit(
  draft: Draft,
  action: ProposedAction,
  parameters: Parameters | undefined,
): Draft {
  const edited = new Map(draft.edited);
  if (
    parameters &&
    pairParameters(action.parameters, parameters).some(isChanged)
  ) {
    edited.set(action.id, parameters);
  } else {
    edited.delete(action.id);
  }
  return { ...draft, edited };
}

export function withAnswer(draft: Draft, id: string, text: string): Draft {
  return { ...draft, answers: new Map(draft.answers).set(id, text) };
}

/** The text in the field of a question. */
export function getAnswerText(draft: Draft, question: AgentQuestion): string {
  return (
    draft.answers.get(question.id) ?? String(defaultAnswer(question) ?? '')
  );
}

/** A question as a parameter, because both use the same fields and rules. */
export function toQuestionParameter(question: GateQuestion): PipelineParameter {
  const { text, type, enum: values, mayBeEmpty } = question;
  // An optional field has its own empty choice.
  const choices = mayBeEmpty ? values?.filter(Boolean) : values;
  return { name: text, type, enum: choices, required: !mayBeEmpty };
}

/** True for the number that the agent suggests. Only one that a person types can have two meanings, e.g. 1.125. */
function isSuggested(question: AgentQuestion, text: string): boolean {
  const preset = defaultAnswer(question);
  return typeof preset === 'number' && String(preset) === text;
}

/** What is wrong with the answer to a question. */
export function getAnswerProblem(
  question: AgentQuestion,
  text: string,
): FieldProblem | undefined {
  if (isSuggested(question, text)) return undefined;
  return question.type === 'number' && !question.enum && text !== ''
    ? getNumberProblem(text)
    : getParameterProblem(toQuestionParameter(question), text);
}

export function isAnswered(draft: Draft, question: AgentQuestion): boolean {
  return (
    getAnswerProblem(question, getAnswerText(draft, question)) === undefined
  );
}

function parseAnswer(draft: Draft, question: AgentQuestion) {
  const text = getAnswerText(draft, question);
  if (question.type === 'number')
    // An enum value or the agent's suggestion is never ambiguous, so it needs
    // no locale-aware parsing.
    return question.enum?.includes(text) || isSuggested(question, text)
      ? Number(text)
      : (parseNumberInput(text) ?? text);
  return question.type === 'boolean' ? text === 'true' : text;
}

/** The actions that run after an approval, as the approver edited them. */
export function getSelectedActions<T extends ProposedAction>(
  actions: readonly T[],
  { excluded, edited }: Draft,
): readonly T[] {
  return actions
    .filter(({ id }) => !excluded.has(id))
    .map(action => {
      const parameters = edited.get(action.id);
      return parameters ? { ...action, parameters } : action;
    });
}

/**
 * Converts a draft to the selection that the API takes, in a stable order.
 * Edits to excluded actions are dropped.
 */
export function toSelection(
  draft: Draft,
  proposal: { actions: readonly EvaluatedAction[] } & Pick<
    Proposal,
    'questions'
  >,
): Selection {
  const { actions, questions = [] } = proposal;
  const excluded = actions
    .filter(
      action => !isExcludedByDefault(action) && draft.excluded.has(action.id),
    )
    .map(({ id }) => id);
  const included = actions
    .filter(
      action => isExcludedByDefault(action) && !draft.excluded.has(action.id),
    )
    .map(({ id }) => id);
  const edited = actions.flatMap(({ id }) => {
    const parameters = draft.edited.get(id);
    return parameters && !draft.excluded.has(id)
      ? [[id, parameters] as const]
      : [];
  });
  const answers = questions.map(
    question => [question.id, parseAnswer(draft, question)] as const,
  );
  return {
    ...(excluded.length > 0 && { excluded }),
    ...(included.length > 0 && { included }),
    ...(edited.length > 0 && { edited: Object.fromEntries(edited) }),
    ...(answers.length > 0 && { answers: Object.fromEntries(answers) }),
  };
}

/** True if the backend refuses the selection because of its size. */
export function isTooLarge(selection: Selection): boolean {
  return getByteLength(JSON.stringify(selection)) > MAX_SELECTION_BYTES;
}
