import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Run } from '../run/Run';
import { withoutTries } from '../argo/nodes/tries';
import { listUpstreamNodes, listGateProposals } from './evidence';
import type { EvidenceSource } from '../run/EvidenceSource';
import { toDictionary } from '../toDictionary';

type GraphSource = Omit<EvidenceSource, 'graph'> & {
  graph: readonly NodeView[];
};

const hasFailed = (phase: string | undefined) =>
  phase === 'Failed' || phase === 'Error';

/** The gates of a run that have opened or still may. */
export function listGateNodes({
  graph,
}: Pick<GraphSource, 'graph'>): NodeView[] {
  return graph.filter(
    ({ type, phase }) =>
      type === 'Suspend' && phase !== 'Skipped' && phase !== 'Omitted',
  );
}

/** True if two gates show the same proposal file. Uses the planned graph, so it also works before one of them opens. */
export function haveSameProposal(
  run: GraphSource,
  nodeId: string,
  otherId: string,
): boolean {
  const planned = {
    ...run,
    nodes: indexPlannedNodes(run),
    gates: listGateNodes(run),
  };
  const [own] = listGateProposals(planned, nodeId);
  return own !== undefined && listGateProposals(planned, otherId).includes(own);
}

/**
 * Finds a gate that should have shown the same proposal, but never opens because a step failed. Unlike a gate that its
 * condition skipped, it was meant to decide.
 */
export function findUnreachedGate(
  run: Run,
  nodeId: string,
): NodeView | undefined {
  const names = new Set(
    run.plan.flatMap(({ kind, path }) =>
      kind === 'gate' ? `${run.name}${path}` : [],
    ),
  );
  const nodes = indexPlannedNodes(run);
  const isUnreached = ({ id, name, phase }: NodeView) =>
    phase === 'NotStarted'
      ? isInFailedGroup(run, name)
      : phase === 'Omitted' &&
        [...listUpstreamNodes({ nodes }, id)].some(before =>
          hasFailed(nodes[before]?.phase),
        );
  return run.graph.find(
    view =>
      names.has(withoutTries(view.name)) &&
      isUnreached(view) &&
      haveSameProposal(run, nodeId, view.id),
  );
}

/** In a `steps` template, Argo creates no nodes after a failed step. */
function isInFailedGroup({ nodes }: Run, name: string): boolean {
  return Object.values(nodes).some(
    group =>
      hasFailed(group.phase) &&
      ['.', '['].some(next => name.startsWith(withoutTries(group.name) + next)),
  );
}

function indexPlannedNodes({ graph }: GraphSource): Record<string, NodeView> {
  return toDictionary(graph.map(view => [view.id, view]));
}
