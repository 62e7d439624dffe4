import type { ArgoNode } from '../types';

/** What Argo appends to a name for a task, a group of steps, and an item or a try. */
const LAST_PART = /(\.[^.()[\]]+|\[\d+\]|\([^()]*\))$/;

/** The group that a node is in, or the step whose hook it is. */
export function findParent(
  name: string,
  byName: ReadonlyMap<string, ArgoNode>,
): ArgoNode | undefined {
  for (let rest = name; LAST_PART.test(rest);) {
    rest = rest.replace(LAST_PART, '');
    const parent = byName.get(rest);
    if (parent) return parent;
  }
  return undefined;
}
