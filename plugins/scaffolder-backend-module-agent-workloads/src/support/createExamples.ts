import type { TemplateExample } from '@backstage/plugin-scaffolder-node';
import { stringify } from 'yaml';

interface Step {
  id: string;
  name: string;
  action: string;
}

/** Builds the examples for the scaffolder's list of actions. `inputs` maps each description to the step's input. */
export const createExamples = (
  step: Step,
  inputs: Record<string, object>,
  ...nextSteps: Array<Step & { input: object }>
): TemplateExample[] =>
  Object.entries(inputs).map(([description, input]) => ({
    description,
    example: stringify({ steps: [{ ...step, input }, ...nextSteps] }),
  }));
