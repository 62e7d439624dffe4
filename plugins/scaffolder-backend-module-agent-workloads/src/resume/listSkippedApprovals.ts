import { toJsonObject } from '../support/jsonObject';

export const APPROVAL_ACTION = 'agent-workload:approval';

/**
 * The IDs of the approval steps that Backstage would skip as completed on its way to a step that can still run.
 * Takes a task as the scaffolder stores and publishes it.
 */
export function listSkippedApprovals(task: {
  spec?: unknown;
  state?: unknown;
}): string[] {
  const { steps } = toJsonObject(task.spec);
  const saved = toJsonObject(toJsonObject(task.state).steps);
  const all = (Array.isArray(steps) ? steps : [])
    .map(toJsonObject)
    .map(({ id, action }) => ({
      id: String(id),
      isApproval: action === APPROVAL_ACTION,
      isCompleted: toJsonObject(saved[String(id)]).status === 'completed',
    }));
  const lastToRun = all.map(step => step.isCompleted).lastIndexOf(false);
  return all
    .filter((step, at) => step.isApproval && step.isCompleted && at < lastToRun)
    .map(({ id }) => id);
}
