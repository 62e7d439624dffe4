import { isRecord } from '../isRecord';
import { readNodes } from './nodes/nodes';
import type { Workflow } from './types';

type Check = (value: unknown) => boolean;

const isListOf = (value: unknown, isItem: Check): boolean =>
  value === undefined ||
  value === null ||
  (Array.isArray(value) && value.every(isItem));

const areValues: Check = value =>
  !isRecord(value) ||
  (isListOf(value.parameters, isRecord) && isListOf(value.artifacts, isRecord));

const isTask: Check = task => isRecord(task) && areValues(task.arguments);

const isTemplate: Check = template =>
  isRecord(template) &&
  areValues(template.inputs) &&
  areValues(template.outputs) &&
  isListOf(template.steps, row => Array.isArray(row) && row.every(isTask)) &&
  (!isRecord(template.dag) || isListOf(template.dag.tasks, isTask));

const CHECKS: Record<string, Check> = {
  arguments: areValues,
  templates: templates => isListOf(templates, isTemplate),
  workflowTemplateRef: ref => !isRecord(ref) || typeof ref.name === 'string',
};

/**
 * Argo's minimal CRDs accept fields of any type, and Argo then fails the Workflow before its first step. Without those
 * fields, the backend can show that failure. Never write the result to the cluster.
 */
export function withoutMalformedFields(workflow: Workflow): Workflow {
  const malformed = Object.entries(CHECKS).filter(
    ([field, isValid]) => !isValid(workflow.spec[field]),
  );
  if (malformed.length === 0) return workflow;
  const reading = readNodes(workflow.status);
  if ('problem' in reading || Object.keys(reading.nodes).length > 0)
    return workflow;
  const spec = { ...workflow.spec };
  for (const [field] of malformed) delete spec[field];
  return { ...workflow, spec };
}
