import type { ArgoTask, Workflow } from '../types';
import {
  createRunSource,
  LOCAL_SCOPE,
  resolveTemplate,
} from '../templates/resolveTemplate';

/** True if a step calls a group that certainly does nothing until somebody resumes it, such as the next stage. */
export function startsWithSuspend(
  workflow: Workflow,
  task: ArgoTask,
  scope: string = LOCAL_SCOPE,
): boolean {
  const source = createRunSource(workflow);
  const resolve = (call: ArgoTask) =>
    resolveTemplate(call, scope, source)?.template;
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
