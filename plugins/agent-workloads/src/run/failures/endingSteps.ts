import type {
  AttemptView,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The steps that ended the run, as the backend decided, in its order. */
export function listEndingSteps({
  nodes,
  failures = [],
}: Pick<AttemptView, 'nodes' | 'failures'>): NodeView[] {
  const byId = new Map(nodes.map(step => [step.id, step]));
  return failures
    .filter(({ effect }) => effect === 'EndedRun')
    .flatMap(({ nodeIds }) => nodeIds.flatMap(id => byId.get(id) ?? []));
}
