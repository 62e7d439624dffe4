import type { ArgoNode } from '../types';

/** A node's name as the plan has it. Argo numbers the tries of each template with a `retryStrategy`: `run(0).gate(0)`. */
export function withoutTries(name: string): string {
  return name.replace(/\(\d+\)/g, '');
}

/** Oldest first. The children of a Retry node can also be hooks, and the next steps. */
export function listTries(
  { name, children = [] }: ArgoNode,
  nodes: Readonly<Record<string, ArgoNode>>,
): ArgoNode[] {
  return children
    .flatMap(id => nodes[id] ?? [])
    .filter(child => child.name.startsWith(`${name}(`));
}
