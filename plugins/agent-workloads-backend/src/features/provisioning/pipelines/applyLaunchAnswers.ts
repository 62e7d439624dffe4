import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError } from '@backstage/errors';
import { z } from 'zod';
import type {
  ArgoParameter,
  WorkflowTemplate,
} from '../../../core/domain/argo/types';

/** Everything is optional, because the user may still be typing. */
const questionSchema = z
  .object({
    name: z.string(),
    type: z.string(),
    text: z.string(),
    optional: z.boolean(),
    number: z.union([z.number(), z.string()]),
    choices: z.string(),
    yes: z.boolean(),
  })
  .partial();
const answersSchema = z
  .object({
    parameters: z.array(questionSchema).max(100),
    mode: z.string(),
    approvers: z.array(z.string()).max(100),
    requiredApprovals: z.number(),
  })
  .partial();

/**
 * Gives a pipeline the launch parameters and approval settings that `templates/new-pipeline` would write. Only a task
 * can render that template, which is too late for the form's review.
 */
export function applyLaunchAnswers(
  template: WorkflowTemplate,
  answers: unknown,
): WorkflowTemplate {
  const { data, error } = answersSchema.safeParse(answers);
  if (!data)
    throw new InputError(
      `Correct the form's values. ${z.prettifyError(error)}`,
    );
  const { parameters: questions = [], ...approval } = data;
  const parameters = questions.flatMap(({ name, ...question }) =>
    name ? { name, ...toDefault(question) } : [],
  );
  const annotations = {
    ...template.metadata.annotations,
    [ANNOTATIONS.approvalFloor]: JSON.stringify(approval),
    [ANNOTATIONS.approvalDefaults]: JSON.stringify(approval),
    [ANNOTATIONS.userParameters]: parameters.map(({ name }) => name).join(),
  };
  return {
    ...template,
    metadata: { ...template.metadata, annotations },
    spec: { ...template.spec, arguments: { parameters } },
  };
}

function toDefault({
  type,
  text,
  optional,
  number,
  choices = '',
  yes = false,
}: z.infer<typeof questionSchema>): Pick<ArgoParameter, 'value' | 'enum'> {
  if (type === 'yesNo') return { enum: ['true', 'false'], value: String(yes) };
  if (type === 'number') return { value: number?.toString() };
  if (type !== 'choice') return { value: text || (optional ? '' : undefined) };
  const options = choices
    .split('\n')
    .map(option => option.trim())
    .filter(Boolean);
  return { enum: options, value: options[0] };
}
