import { findReachable } from '../../findReachable';
import type { ArgoNode } from '../types';

/** By the ID of a node, the exit handlers that follow it. */
export type ExitEdges = Record<string, string[]>;

/** Argo has no edges to an exit handler from the last steps of its run or group. Finds them for the handlers of these nodes. */
export function linkExitHandlers(
  nodes: Readonly<Record<string, ArgoNode>>,
  targets: readonly ArgoNode[],
): ExitEdges {
  const owners = new Set(
    targets.flatMap(({ name }) =>
      [...name.matchAll(/\.onExit/g)].map(({ index }) => name.slice(0, index)),
    ),
  );
  if (owners.size === 0) return {};
  const byName = new Map(Object.values(nodes).map(node => [node.name, node]));
  const edges = new Map<string, string[]>();
  for (const name of owners) {
    const [owner, handler] = [byName.get(name), byName.get(`${name}.onExit`)];
    if (!owner || !handler || !isHookOf(owner, handler)) continue;
    const listInner = (id: string) =>
      (nodes[id]?.children ?? []).filter(child =>
        isInside(owner, nodes[child]),
      );
    for (const id of findReachable([owner.id], listInner))
      if (
        listInner(id).length === 0 &&
        !nodes[id]?.children?.includes(handler.id)
      )
        edges.set(id, [...(edges.get(id) ?? []), handler.id]);
  }
  return Object.fromEntries(edges);
}

function isHookOf(owner: ArgoNode, { name, boundaryID }: ArgoNode): boolean {
  return boundaryID === owner.boundaryID && name.startsWith(`${owner.name}.`);
}

/** Without the owner's other hooks, which can still run while the handler does. */
function isInside(owner: ArgoNode, node: ArgoNode | undefined): boolean {
  return (
    node !== undefined &&
    node.name.startsWith(owner.name) &&
    /[.[(]/.test(node.name.charAt(owner.name.length)) &&
    !isHookOf(owner, node)
  );
}
