import type { ArgoTask, ArgoTemplate, ArgoWorkflowSpec } from '../types';
import { isChosenAtRunTime, listCalls, listHookCalls } from './calls';

/**
 * True if a computed name could lead a run to any WorkflowTemplate. The name's literal part rules out none, because the
 * chosen template can call others. `referenced` are the templates that the run takes from other WorkflowTemplates.
 */
export function mayCallAnyTemplate(
  spec: ArgoWorkflowSpec,
  referenced: readonly ArgoTemplate[],
): boolean {
  try {
    const tasks: ArgoTask[] = [
      ...[spec.entrypoint, spec.onExit].map(template => ({
        name: '',
        template,
      })),
      ...listHookCalls(spec, '', '').map(({ task }) => task),
      ...[...(spec.templates ?? []), ...referenced].flatMap(listTasks),
    ];
    // Without any reference, a name can only choose among the run's own steps.
    return (
      tasks.some(isChosenAtRunTime) &&
      tasks.some(({ templateRef }) => templateRef)
    );
  } catch {
    // Argo's minimal CRDs accept fields of any type.
    return true;
  }
}

function listTasks(template: ArgoTemplate): ArgoTask[] {
  return listCalls(template).flatMap(({ task }) => [
    task,
    ...(task.inline ? listTasks(Object(task.inline)) : []),
  ]);
}
