import { findReachable } from '../../findReachable';
import type { ArgoNode } from '../types';
import { listTries } from './tries';

/**
 * The missing edges from the last steps of each retried group, by node ID. Argo links what follows such a group to the
 * group's own node, so its steps wouldn't count as steps before the next one.
 */
export function linkRetriedGroups(
  nodes: Readonly<Record<string, ArgoNode>>,
): Record<string, string[]> {
  const listChildren = ({ children = [] }: ArgoNode) =>
    children.flatMap(id => nodes[id] ?? []);
  const listOutbound = (id: string) => nodes[id]?.outboundNodes ?? [];
  const edges: Record<string, string[]> = {};
  for (const node of Object.values(nodes)) {
    const last = node.type === 'Retry' && listTries(node, nodes).at(-1);
    if (!last || !last.outboundNodes) continue;
    const isOwn = ({ name }: ArgoNode) =>
      name.startsWith(`${node.name}(`) || name.startsWith(`${node.name}.`);
    const next = listChildren(node)
      .filter(isOwn)
      .flatMap(listChildren)
      .filter(child => !isOwn(child));
    // The last step can be a retried group too.
    for (const id of findReachable(last.outboundNodes, listOutbound))
      for (const child of next)
        if (!nodes[id]?.children?.includes(child.id))
          (edges[id] ??= []).push(child.id);
  }
  return edges;
}
