import type { Node } from './faults/PipelineRun';
import type { Seen } from './Recorder';

/** A state of a node, and its time. */
export interface NodeState {
  phase: string;
  message: string;
  at: number;
}

/**
 * Returns each write that changed the state of the node with this display name. The first one opened the node. It
 * ignores later links to the next steps.
 */
export function listNodeStates(
  events: readonly Seen[],
  displayName: string,
): NodeState[] {
  const states: NodeState[] = [];
  let last: string | undefined;
  for (const { object, at } of events) {
    const nodes = Object.values<Node>(object.status?.nodes ?? {});
    // With a retryStrategy, the node of that name only wraps the first try.
    const node =
      nodes.find(one => one.displayName === `${displayName}(0)`) ??
      nodes.find(one => one.displayName === displayName);
    const text =
      node &&
      JSON.stringify([node.phase, node.message, node.finishedAt, node.outputs]);
    if (!node || text === last) continue;
    states.push({ phase: node.phase, message: node.message ?? '', at });
    last = text;
  }
  return states;
}
