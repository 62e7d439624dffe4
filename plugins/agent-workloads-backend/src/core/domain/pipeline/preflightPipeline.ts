import {
  ANNOTATIONS,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkflowTemplate } from '../argo/types';
import { readPipelineApproval } from './floor';
import { readBudget } from './budget';
import type { PipelineProblem, Problem } from './problem';
import { walkPipeline } from './walkPipeline';
import { type TemplateLookup } from '../argo/templates/resolveTemplate';
import { truncate } from '../text';

const TEMPLATE_REF_FIELD = 'spec.orchestration.workflowTemplateRef';
/** A longer list would help nobody. */
const MAX_PROBLEMS = 50;
const MAX_MESSAGE_LENGTH = 1024;

/** Checks if a pipeline may be launched: its label, approval annotations, entrypoint, gates and all references. */
export function checkPipeline(
  template: WorkflowTemplate,
  lookup: TemplateLookup,
): Problem[] {
  const walk = walkPipeline(template, lookup);
  return [...checkPipelineMetadata(template), ...walk.problems]
    .slice(0, MAX_PROBLEMS)
    .map(({ code, message }) => ({
      code,
      field: TEMPLATE_REF_FIELD,
      message: truncate(message, MAX_MESSAGE_LENGTH),
    }));
}

/** Names of a pipeline's gates. Gates in groups come after those outside. */
export function listPipelineGates(
  template: WorkflowTemplate,
  lookup: TemplateLookup,
): string[] {
  return walkPipeline(template, lookup).gates;
}

const UNREADABLE_ANNOTATION_PROBLEMS = {
  floor: {
    code: 'FloorUnreadable',
    rule: 'approval-floor',
    path: `metadata.annotations["${ANNOTATIONS.approvalFloor}"]`,
  },
  defaults: {
    code: 'DefaultsUnreadable',
    rule: 'approval-defaults',
    path: `metadata.annotations["${ANNOTATIONS.approvalDefaults}"]`,
  },
};

/** Checks a pipeline's label, approval annotations and budget. */
export function checkPipelineMetadata(
  template: WorkflowTemplate,
): PipelineProblem[] {
  const { name, labels } = template.metadata;
  const problems: PipelineProblem[] = [];
  if (labels?.[LABELS.pipeline] !== 'true')
    problems.push({
      code: 'TemplateNotAPipeline',
      rule: 'not-a-pipeline',
      path: 'metadata.labels',
      message: `${template.kind} ${name} does not have the label ${LABELS.pipeline}: "true", so you can't launch it`,
    });
  for (const { what, message } of readPipelineApproval(template).unreadable)
    problems.push({
      ...UNREADABLE_ANNOTATION_PROBLEMS[what],
      message: `The approval ${what} of ${name} can't be used: ${message}. The owner of the pipeline must correct the annotation`,
    });
  const { problem } = readBudget(template);
  if (problem)
    problems.push({
      code: 'BudgetUnreadable',
      rule: 'budget',
      path: `metadata.annotations["${ANNOTATIONS.budget}"]`,
      message: `The budget of ${name} can't be used: ${problem}. The owner of the pipeline must correct the annotation`,
    });
  return problems;
}
