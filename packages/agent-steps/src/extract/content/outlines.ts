type Point = [x: number, y: number];

/** As a share of the drawing's size. It covers the width of a bold stroke. */
const TOLERANCE = 0.2;

function drawLine([x1, y1]: Point, [x2, y2]: Point): Point[] {
  return Array.from({ length: 21 }, (_, step) => [
    x1 + ((x2 - x1) * step) / 20,
    y1 + ((y2 - y1) * step) / 20,
  ]);
}

const MARKS = {
  '✓': [
    ...drawLine([0.05, 0.55], [0.35, 0.9]),
    ...drawLine([0.35, 0.9], [0.95, 0.07]),
  ],
  '✗': [
    ...drawLine([0.05, 0.05], [0.95, 0.95]),
    ...drawLine([0.05, 0.95], [0.95, 0.05]),
  ],
};

/** Recognizes a check mark or a cross, with or without a frame, from the points of an SVG's outline. */
export function recognizeOutline(outline: string): string | undefined {
  const points = normalize(
    outline.split(' ', 400).map((pair): Point => {
      const [x, y] = pair.split(',');
      return [Number(x), Number(y)];
    }),
  );
  const unframed = normalize(
    points.filter(([x, y]) => Math.hypot(x - 0.5, y - 0.5) < 0.38),
  );
  const isFramed = isNear(
    [
      [0.5, 0],
      [1, 0.5],
      [0.5, 1],
      [0, 0.5],
    ],
    points,
  );
  const shape = isFramed ? unframed : points;
  return Object.entries(MARKS).find(
    ([, mark]) => isNear(shape, mark) && isNear(mark, shape),
  )?.[0];
}

function normalize(points: Point[]): Point[] {
  const xs = points.map(([x]) => x);
  const ys = points.map(([, y]) => y);
  const [left, top] = [Math.min(...xs), Math.min(...ys)];
  const [width, height] = [Math.max(...xs) - left, Math.max(...ys) - top];
  return points.map(([x, y]) => [(x - left) / width, (y - top) / height]);
}

function isNear(points: Point[], others: Point[]): boolean {
  return points.every(([x, y]) =>
    others.some(other => Math.hypot(x - other[0], y - other[1]) < TOLERANCE),
  );
}
