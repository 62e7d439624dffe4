import type { Connection } from './Connection';
import { isChosenAtRunTime } from '../../argo/templates/calls';
import type { TemplateLookup } from '../../argo/templates/resolveTemplate';
import type {
  ArgoTask,
  ArgoTemplate,
  WorkflowTemplate,
} from '../../argo/types';
import {
  collectStrings,
  listExpressionVariables,
  parseTemplateTags,
} from '../lint/tags';
import { listTemplateCalls } from './listTemplateCalls';

const PREFIX = 'workflow.parameters.';

/** The names in `{{workflow.parameters.…}}` that a run may reach, also in the templates that it references. */
export function listUsedParameters(
  connection: Connection,
  template: WorkflowTemplate,
  lookup: TemplateLookup,
): string[] {
  const { templates: own, ...fields } = template.spec;
  const listChoices = (task: ArgoTask): ArgoTemplate[] | undefined => {
    if (!isChosenAtRunTime(task)) return undefined;
    if (!task.templateRef) return own;
    const { name = '', clusterScope } = task.templateRef;
    return lookup(name, clusterScope === true)?.spec.templates;
  };
  try {
    const steps = listTemplateCalls(connection, template, lookup).flatMap(
      ({ task, callee }) => callee ?? listChoices(task) ?? [],
    );
    return collectStrings([fields, ...new Set(steps)], '')
      .flatMap(({ text }) => parseTemplateTags(text))
      .flatMap(tag =>
        tag.kind === 'variable' ? tag.name : listExpressionVariables(tag.text),
      )
      .filter(variable => variable.startsWith(PREFIX))
      .map(variable => variable.slice(PREFIX.length));
  } catch {
    // Argo's minimal CRDs accept fields of any type.
    return [];
  }
}
