import type {
  AttemptView,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

type Run = Pick<AttemptView, 'workflowName'>;

/** True for a step of the run's exit handler, whether that is a single step, `steps` or a DAG. */
export function isInExitHandler(
  { workflowName }: Run,
  { name }: NodeView,
): boolean {
  const root = `${workflowName}.onExit`;
  return name.startsWith(root) && /^[.([]?$/.test(name.charAt(root.length));
}

/** The last of these steps that did the run's work. An exit handler only cleans up or notifies. */
export function findLastMainStep(
  run: Run,
  steps: readonly NodeView[],
): NodeView | undefined {
  return (
    steps.filter(step => !isInExitHandler(run, step)).at(-1) ?? steps.at(-1)
  );
}
