import type { ArgoTask, Workflow } from '../types';
import { findNamedTemplate } from '../nodes/locateNode';

/** True if a step calls a group that certainly does nothing until somebody resumes it, such as the next stage. */
export function startsWithSuspend(
  workflow: Workflow,
  task: ArgoTask,
  templateScope: string | undefined,
): boolean {
  const resolve = ({ template: templateName, templateRef }: ArgoTask) =>
    findNamedTemplate(workflow, { templateName, templateRef, templateScope });
  // The names in another WorkflowTemplate have another scope.
  const group = task.templateRef ? undefined : resolve(task);
  const first =
    group?.steps?.[0] ??
    group?.dag?.tasks.filter(
      each => !each.depends && !each.dependencies?.length,
    ) ??
    [];
  return (
    first.length > 0 &&
    first.every(step => {
      const { suspend } = resolve(step) ?? {};
      const mayBeSkipped = step.when ?? step.withParam ?? step.withSequence;
      return suspend && !suspend.duration && !mayBeSkipped;
    })
  );
}
