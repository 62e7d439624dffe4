import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Moves each step before those that depend on it, because a DAG can declare its tasks in any order. */
export function sortByDependencies(steps: readonly NodeView[]): NodeView[] {
  const parents = new Map(
    steps.map(({ id }): [string, NodeView[]] => [id, []]),
  );
  for (const step of steps)
    for (const child of step.children) parents.get(child)?.push(step);
  const seen = new Set<NodeView>();
  const sorted: NodeView[] = [];
  const visit = (step: NodeView): void => {
    if (seen.has(step)) return;
    seen.add(step);
    parents.get(step.id)?.forEach(visit);
    sorted.push(step);
  };
  steps.forEach(visit);
  return sorted;
}
