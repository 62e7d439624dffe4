import type { ArgoNode } from '../types';

export type NodeEdges = Readonly<
  Record<string, Pick<ArgoNode, 'id' | 'children'>>
>;

/** One request walks the same nodes about ten times. They don't change once they are read. */
const parentIndexes = new WeakMap<NodeEdges, Map<string, string[]>>();

/** IDs of the nodes before any of these, nearest first. Doesn't look past the nodes for which `isLast` is true. */
export function walkUpstream(
  nodes: NodeEdges,
  from: readonly string[],
  isLast: (id: string) => boolean = () => false,
): Set<string> {
  const parents = parentIndexes.get(nodes) ?? indexParents(nodes);
  parentIndexes.set(nodes, parents);
  const getParents = (id: string) => parents.get(id) ?? [];
  const found = new Set(from.flatMap(getParents));
  // The loop also visits what it adds.
  for (const id of found)
    if (!isLast(id)) getParents(id).forEach(parent => found.add(parent));
  return found;
}

function indexParents(nodes: NodeEdges): Map<string, string[]> {
  const parents = new Map<string, string[]>();
  for (const node of Object.values(nodes))
    for (const child of node.children ?? []) {
      const known = parents.get(child) ?? [];
      known.push(node.id);
      parents.set(child, known);
    }
  for (const ids of parents.values()) ids.sort();
  return parents;
}
