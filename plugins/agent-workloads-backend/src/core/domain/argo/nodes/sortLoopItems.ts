import type { ArgoNode } from '../types';

/** The index of a loop's item or of a try, as in `load(3:monday)`, or of a group in a list of steps, as in `[1]`. */
const INDEX = /[([](\d+)[:)\]]/g;

/** Puts the nodes of each loop in the order of its items. Argo stores them in the order of their hashed IDs. */
export function sortLoopItems(nodes: readonly ArgoNode[]): ArgoNode[] {
  const loops = Map.groupBy(nodes, ({ name }) => name.split('(', 1)[0]);
  return [...loops.values()].flatMap(items =>
    items
      .map(node => ({ node, indexes: listIndexes(node) }))
      .sort((a, b) => compareIndexes(a.indexes, b.indexes))
      .map(({ node }) => node),
  );
}

function listIndexes({ name }: ArgoNode): number[] {
  return Array.from(name.matchAll(INDEX), ([, index]) => Number(index));
}

function compareIndexes(a: readonly number[], b: readonly number[]): number {
  const differences = a.map((index, at) => index - (b[at] ?? -1));
  return differences.find(Boolean) ?? a.length - b.length;
}
