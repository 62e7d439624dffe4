import type {
  GateDossier,
  Selection,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArgoNode, ArgoParameter } from '../../argo/types';
import { hasTemplateSyntax } from '../../argo/templateSyntax';

export type Question = GateDossier['questions'][number];

/** As in Argo's UI, the input of the same name has the choices and the default of a supplied output. */
export function toQuestion(
  output: ArgoParameter,
  { inputs }: ArgoNode,
): Question {
  const input = inputs?.parameters?.find(({ name }) => name === output.name);
  const choices = (input?.enum ?? output.enum ?? []).map(String);
  const preset = [input?.value, input?.default, output.valueFrom?.default]
    .flatMap(value => (value === undefined ? [] : String(value)))
    .find(value => choices.length === 0 || choices.includes(value));
  return {
    id: output.name,
    text: input?.description || output.description || output.name,
    type: 'string',
    ...(choices.length > 0 && { enum: choices }),
    ...(preset !== undefined && { default: preset }),
  };
}

/** Says why a selection can't be written as a step's outputs. */
export function findAnswersProblem(
  questions: readonly Question[],
  { answers = {} }: Selection,
): string | undefined {
  const given = new Map(Object.entries(answers));
  const unknown = [...given.keys()].find(name =>
    questions.every(({ id }) => id !== name),
  );
  if (unknown !== undefined)
    return `The gate has no question ${JSON.stringify(unknown)}`;
  return questions
    .map(question => findAnswerProblem(question, given.get(question.id)))
    .find(Boolean);
}

function findAnswerProblem(
  { id, enum: choices }: Question,
  answer: unknown,
): string | undefined {
  if (answer === undefined) return `Answer the question ${id}`;
  if (typeof answer !== 'string') return `The answer to ${id} must be a string`;
  if (choices && !choices.includes(answer))
    return `The answer to ${id} must be one of ${choices.join(', ')}`;
  if (hasTemplateSyntax(answer))
    return `The answer to ${id} contains "{{", or "{" at its end. Remove it, because Argo would read the value as a template`;
  return /(?![\t\n\r])\p{Cc}/u.test(answer)
    ? `The answer to ${id} contains a control character. Remove it`
    : undefined;
}
