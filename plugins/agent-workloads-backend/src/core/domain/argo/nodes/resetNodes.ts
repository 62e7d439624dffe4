import { findReachable } from '../../findReachable';
import { toDictionary } from '../../toDictionary';
import type { ArgoNode } from '../types';
import { findParent } from './findParent';
import { hasFailed } from './hasFailed';
import { listTries } from './tries';
import { walkUpstream } from './upstreamNodes';

type Nodes = Readonly<Record<string, ArgoNode>>;

const STEP_TYPES = ['Pod', 'HTTP', 'Plugin'];

export interface NodeReset {
  /** The nodes that stay. The groups around a failed step are running again. */
  nodes: Record<string, ArgoNode>;
  /** The failed steps that run again. A step with a `retryStrategy` is there once, and gets all its tries anew. */
  failed: ArgoNode[];
  /** The IDs of those, of what was to follow them, and of the run's exit handler. */
  removed: Set<string>;
}

export function isStepNode({ type }: ArgoNode): boolean {
  return STEP_TYPES.includes(type);
}

/** Chooses what `argo retry` does: each failed step after which nothing succeeded runs again, and so does the exit handler. */
export function resetNodes(
  workflowName: string,
  nodes: Nodes,
  at: string,
): NodeReset {
  const all = Object.values(nodes);
  const byName = new Map(all.map(node => [node.name, node]));
  const listGroups = ({ name }: ArgoNode): ArgoNode[] => {
    const parent = findParent(name, byName);
    return parent ? [parent, ...listGroups(parent)] : [];
  };
  const toStep = (node: ArgoNode) => {
    const parent = findParent(node.name, byName);
    return parent?.type === 'Retry' && node.name.startsWith(`${parent.name}(`)
      ? parent
      : node;
  };
  // Argo only continues the last try of a group.
  const isInLastTry = (step: ArgoNode) =>
    listGroups(step).every(
      (group, index, groups) =>
        toStep(group) === group ||
        listTries(groups[index + 1] ?? group, nodes).at(-1) === group,
    );
  const isHandler = ({ name }: ArgoNode) =>
    `${name}.`.replace(/[[(]/g, '.').startsWith(`${workflowName}.onExit.`);
  const followed = walkUpstream(
    nodes,
    all.flatMap(({ id, type, phase }) =>
      phase === 'Succeeded' && type !== 'Container' ? id : [],
    ),
  );
  const failed = [
    ...new Set(
      all.filter(node => isStepNode(node) && hasFailed(node)).map(toStep),
    ),
  ].filter(
    step => !isHandler(step) && !followed.has(step.id) && isInLastTry(step),
  );
  const groups = new Set(failed.flatMap(listGroups));
  const removed = findReachable(
    [...failed, ...all.filter(isHandler)].map(({ id }) => id),
    id => nodes[id]?.children ?? [],
  );
  const isKept = (id: string) => !removed.has(id);
  const reset = (node: ArgoNode): ArgoNode => ({
    ...node,
    ...(node.children && { children: node.children.filter(isKept) }),
    ...(node.outboundNodes && {
      outboundNodes: node.outboundNodes.filter(isKept),
    }),
    ...(groups.has(node) && {
      phase: 'Running',
      message: undefined,
      startedAt: at,
      finishedAt: undefined,
    }),
  });
  return {
    nodes: toDictionary(
      all.filter(({ id }) => isKept(id)).map(node => [node.id, reset(node)]),
    ),
    failed: failed.filter(
      step => !listGroups(step).some(({ id }) => removed.has(id)),
    ),
    removed,
  };
}
