import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Layout, GridPosition } from './layeredLayout';

/** Direction of the lines in a drawing. */
export type Direction = 'right' | 'down';
export type Point = { x: number; y: number };
/** A part of the drawing, in pixels of the drawing. */
export type Area = { left: number; top: number; right: number; bottom: number };
/** A line as an SVG path, with its arrow head. */
export type DrawnLine = {
  from: number;
  to: number;
  line: string;
  head: string;
  area: Area;
};
/** The whole drawing in pixels. */
export type Drawing = {
  width: number;
  height: number;
  /** The upper left corner of each box. */
  corners: readonly Point[];
  lines: readonly DrawnLine[];
};

export const BOX_WIDTH = 196;
export const BOX_HEIGHT = 72;
const MARGIN = 24;
const ARROW_SIZE = 6;
/** Space between ranks, where lines bend, and between boxes of one rank. */
const GAPS: Record<Direction, { ranks: number; rows: number }> = {
  right: { ranks: 56, rows: 24 },
  down: { ranks: 48, rows: 20 },
};

/** Converts a layout to pixels, from left to right or from top to bottom. */
export function draw(layout: Layout, direction: Direction): Drawing {
  const right = direction === 'right';
  const gaps = GAPS[direction];
  const along = (right ? BOX_WIDTH : BOX_HEIGHT) + gaps.ranks;
  const across = (right ? BOX_HEIGHT : BOX_WIDTH) + gaps.rows;
  const toPoint = (rank: number, row: number): Point => {
    const [a, b] = [MARGIN + rank * along, MARGIN + row * across];
    return right ? { x: a, y: b } : { x: b, y: a };
  };
  const size = toPoint(layout.ranks, layout.rows);
  const corners = layout.positions.map(({ rank, row }) => toPoint(rank, row));
  const lines = layout.routes.map(({ line: [from, to], via }) => {
    const stops = [
      getAnchorPoint(corners[from], direction, 'end'),
      ...via.flatMap(position => getWaypoints(position)),
      getAnchorPoint(corners[to], direction, 'start'),
    ];
    return { from, to, ...buildPath(stops, direction) };
  });
  function getWaypoints({ rank, row }: GridPosition): Point[] {
    const corner = toPoint(rank, row);
    return [
      getAnchorPoint(corner, direction, 'start'),
      getAnchorPoint(corner, direction, 'end'),
    ];
  }
  return {
    width: size.x + MARGIN - (right ? gaps.ranks : gaps.rows),
    height: size.y + MARGIN - (right ? gaps.rows : gaps.ranks),
    corners,
    lines,
  };
}

/** The middle of the side where lines start or end. */
function getAnchorPoint(
  { x, y }: Point = { x: 0, y: 0 },
  direction: Direction,
  side: 'start' | 'end',
): Point {
  const far = side === 'end' ? 1 : 0;
  return direction === 'right'
    ? { x: x + far * BOX_WIDTH, y: y + BOX_HEIGHT / 2 }
    : { x: x + BOX_WIDTH / 2, y: y + far * BOX_HEIGHT };
}

function buildPath(stops: readonly Point[], direction: Direction) {
  const right = direction === 'right';
  const [first = { x: 0, y: 0 }, ...rest] = stops.map(({ x, y }) => ({
    x: Math.round(x),
    y: Math.round(y),
  }));
  const end = rest.at(-1) ?? first;
  let at = first;
  const curves = rest.map(stop => {
    const middle = right ? (at.x + stop.x) / 2 : (at.y + stop.y) / 2;
    const bend = right
      ? `C${middle} ${at.y} ${middle} ${stop.y}`
      : `C${at.x} ${middle} ${stop.x} ${middle}`;
    at = stop;
    return `${bend} ${stop.x} ${stop.y}`;
  });
  const [xs, ys] = [stops.map(({ x }) => x), stops.map(({ y }) => y)];
  return {
    line: `M${first.x} ${first.y}${curves.join('')}`,
    head: right
      ? `M${end.x} ${end.y}l${-ARROW_SIZE} ${-ARROW_SIZE / 2}v${ARROW_SIZE}z`
      : `M${end.x} ${end.y}l${-ARROW_SIZE / 2} ${-ARROW_SIZE}h${ARROW_SIZE}z`,
    area: {
      left: Math.min(...xs),
      top: Math.min(...ys),
      right: Math.max(...xs),
      bottom: Math.max(...ys),
    },
  };
}

/** A suspend step that waits for time or a machine is no gate. */
export function isGate(step: Pick<NodeView, 'type' | 'suspend'>): boolean {
  return step.type === 'Suspend' && step.suspend?.isGate !== false;
}

export const getBoxArea = ({ x, y }: Point): Area => ({
  left: x,
  top: y,
  right: x + BOX_WIDTH,
  bottom: y + BOX_HEIGHT,
});

export const intersects = (a: Area, b: Area): boolean =>
  a.left <= b.right &&
  b.left <= a.right &&
  a.top <= b.bottom &&
  b.top <= a.bottom;
