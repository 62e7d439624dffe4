/** A line between two boxes, by their indexes in the list of boxes. */
export type Line = readonly [from: number, to: number];

/** A position in the drawing, in units of boxes. `rank` follows the direction of the lines, `row` is across it. */
export type GridPosition = { rank: number; row: number };

export type Layout = {
  /** Position of each box. */
  positions: readonly GridPosition[];
  /** Route of each line around the boxes between its ends. */
  routes: ReadonlyArray<{ line: Line; via: readonly GridPosition[] }>;
  ranks: number;
  rows: number;
};

/** A box, or a bend of a line that passes a rank. */
type LayoutNode = GridPosition & {
  size: number;
  before: LayoutNode[];
  after: LayoutNode[];
};

const BEND_SIZE = 0.3;
/** Further lines are straight. With so many lines, nobody can follow a single one. */
const MAX_BENDS = 5000;
const SWEEPS = 4;

const createNode = (rank: number, size: number): LayoutNode => ({
  rank,
  row: 0,
  size,
  before: [],
  after: [],
});

const findMin = (numbers: readonly number[]): number =>
  numbers.reduce((a, b) => Math.min(a, b), Infinity);

/**
 * Places boxes in ranks. Each box comes after the boxes that lead to it, and near them. The order keeps the number of
 * crossing lines low. Leaves out lines that lead back.
 *
 * Backstage's `DependencyGraph` lays out with dagre, which needs several seconds for 1,000 boxes and blocks the page.
 */
export function layOut(boxes: number, lines: readonly Line[]): Layout {
  const ranks = computeRanks(boxes, lines);
  const nodes = ranks.map(rank => createNode(rank, 1));
  const routes = connect(nodes, lines);
  const layers = groupByRank([...nodes, ...routes.flatMap(({ via }) => via)]);
  for (let sweep = 0; sweep < SWEEPS; sweep += 1) {
    sortTowards(layers, 'before');
    sortTowards([...layers].reverse(), 'after');
  }
  layers.forEach(layer => positionLayer(layer, () => 0));
  for (let sweep = 0; sweep < SWEEPS; sweep += 1) {
    moveTowards([...layers].reverse(), 'after');
    moveTowards(layers, 'before');
  }
  const all = layers.flat();
  const top = findMin(all.map(({ row, size }) => row - size / 2));
  const bottom = -findMin(all.map(({ row, size }) => -row - size / 2));
  const toPosition = ({ rank, row }: LayoutNode) => ({
    rank,
    row: row - top - 0.5,
  });
  return {
    positions: nodes.map(toPosition),
    routes: routes.map(({ line, via }) => ({ line, via: via.map(toPosition) })),
    ranks: layers.length,
    rows: Math.max(0, bottom - top),
  };
}

/** The rank of a box is the length of the longest path to it. */
function computeRanks(boxes: number, lines: readonly Line[]): number[] {
  const next: number[][] = Array.from({ length: boxes }, () => []);
  const inDegrees = new Array<number>(boxes).fill(0);
  for (const [from, to] of lines) {
    next[from]?.push(to);
    inDegrees[to] = (inDegrees[to] ?? 0) + 1;
  }
  const ranks = new Array<number>(boxes).fill(0);
  const first = inDegrees.flatMap((count, box) => (count === 0 ? [box] : []));
  const ready = [...first];
  for (let box = ready.pop(); box !== undefined; box = ready.pop()) {
    for (const to of next[box] ?? []) {
      ranks[to] = Math.max(ranks[to] ?? 0, (ranks[box] ?? 0) + 1);
      inDegrees[to] = (inDegrees[to] ?? 0) - 1;
      if (inDegrees[to] === 0) {
        ready.push(to);
      }
    }
  }
  // Move a box without predecessors next to the first box that needs it.
  for (const box of first) {
    const after = (next[box] ?? []).map(to => ranks[to] ?? 0);
    ranks[box] = after.length > 0 ? findMin(after) - 1 : 0;
  }
  return ranks;
}

function connect(nodes: readonly LayoutNode[], lines: readonly Line[]) {
  let remainingBends = MAX_BENDS;
  return lines.flatMap(line => {
    const [from, to] = [nodes[line[0]], nodes[line[1]]];
    if (!from || !to || to.rank <= from.rank) {
      return [];
    }
    const passed = to.rank - from.rank - 1;
    const bends = passed <= remainingBends ? passed : 0;
    remainingBends -= bends;
    const via = Array.from({ length: bends }, (_, i) =>
      createNode(from.rank + 1 + i, BEND_SIZE),
    );
    const path = [from, ...via, to];
    path.slice(1).forEach((node, i) => {
      const last = path[i];
      last?.after.push(node);
      node.before.push(...(last ? [last] : []));
    });
    return [{ line, via }];
  });
}

function groupByRank(nodes: readonly LayoutNode[]): LayoutNode[][] {
  const layers: LayoutNode[][] = [];
  for (const node of nodes) {
    (layers[node.rank] ??= []).push(node);
  }
  return Array.from(layers, layer => layer ?? []);
}

type Side = 'before' | 'after';

/** Sorts each layer by the mean position of the neighbours on one side. */
function sortTowards(layers: readonly LayoutNode[][], side: Side): void {
  for (const layer of layers) {
    const targetRows = new Map(
      layer.map((node, i) => [node, getMeanRow(node[side]) ?? i]),
    );
    layer.sort((a, b) => (targetRows.get(a) ?? 0) - (targetRows.get(b) ?? 0));
    layer.forEach((node, i) => {
      node.row = i - (layer.length - 1) / 2;
    });
  }
}

function moveTowards(layers: readonly LayoutNode[][], side: Side): void {
  for (const layer of layers) {
    positionLayer(layer, node => getMeanRow(node[side]) ?? node.row);
  }
}

/**
 * Moves a layer's nodes as close to their target rows as their order and sizes
 * allow. Nodes that would overlap form a block, which is centered on the mean
 * of their targets.
 */
function positionLayer(
  layer: readonly LayoutNode[],
  getTargetRow: (node: LayoutNode) => number,
): void {
  type Block = { count: number; sum: number };
  const blocks: Block[] = [];
  const shifts: number[] = [];
  let end = 0;
  for (const node of layer) {
    shifts.push(end + node.size / 2);
    end += node.size;
  }
  const mean = ({ sum, count }: Block) => sum / count;
  layer.forEach((node, i) => {
    let block: Block = { count: 1, sum: getTargetRow(node) - (shifts[i] ?? 0) };
    for (
      let last = blocks.at(-1);
      last && mean(last) > mean(block);
      last = blocks.at(-1)
    ) {
      blocks.pop();
      block = { count: last.count + block.count, sum: last.sum + block.sum };
    }
    blocks.push(block);
  });
  const starts = blocks.flatMap(block =>
    new Array<number>(block.count).fill(mean(block)),
  );
  layer.forEach((node, i) => {
    node.row = (starts[i] ?? 0) + (shifts[i] ?? 0);
  });
}

function getMeanRow(nodes: readonly LayoutNode[]): number | undefined {
  return nodes.length > 0
    ? nodes.reduce((sum, { row }) => sum + row, 0) / nodes.length
    : undefined;
}
