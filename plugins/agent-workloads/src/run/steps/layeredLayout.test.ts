import { type Layout, layOut, type Line } from './layeredLayout';

const getRanks = (layout: Layout) => layout.positions.map(({ rank }) => rank);
const getRows = (layout: Layout) => layout.positions.map(({ row }) => row);

/** Layers of 20 boxes. Each box leads to two boxes of the next layer. */
const layers = (count: number): Line[] =>
  Array.from({ length: count }, (_, i) => {
    const next = (Math.floor(i / 20) + 1) * 20;
    return [next + (i % 20), next + ((i + 1) % 20)].map(to => [i, to] as const);
  })
    .flat()
    .filter(([, to]) => to < count);

describe('layOut', () => {
  it.each<[string, number, Line[], number[], number[]]>([
    ['nothing', 0, [], [], []],
    ['one box', 1, [], [0], [0]],
    [
      'a chain in one row',
      3,
      [
        [0, 1],
        [1, 2],
      ],
      [0, 1, 2],
      [0, 0, 0],
    ],
    [
      'a diamond round its middle',
      4,
      [
        [0, 1],
        [0, 2],
        [1, 3],
        [2, 3],
      ],
      [0, 1, 1, 2],
      [0.5, 0, 1, 0.5],
    ],
    [
      'a first box next to the late one that needs it',
      4,
      [
        [0, 1],
        [1, 2],
        [3, 2],
      ],
      [0, 1, 2, 1],
      [0, 0, 0.5, 1],
    ],
  ])('places %s', (_, boxes, lines, ranks, rows) => {
    const layout = layOut(boxes, lines);
    expect(getRanks(layout)).toEqual(ranks);
    expect(getRows(layout).map(row => Math.round(row * 10) / 10)).toEqual(rows);
  });

  it('untangles lines that would cross', () => {
    const rows = getRows(
      layOut(4, [
        [0, 3],
        [1, 2],
      ]),
    );
    expect([rows[0], rows[1]]).toEqual([rows[3], rows[2]]);
  });

  it('leads a long line round the boxes that it passes', () => {
    const { routes, positions } = layOut(3, [
      [0, 1],
      [1, 2],
      [0, 2],
    ]);
    const long = routes.find(({ line: [from, to] }) => from === 0 && to === 2);
    expect(long?.via).toHaveLength(1);
    expect(
      Math.abs((long?.via[0]?.row ?? 0) - (positions[1]?.row ?? 0)),
    ).toBeGreaterThan(0.5);
  });

  it('never lets two boxes overlap', () => {
    const { positions } = layOut(400, layers(400));
    const byRank = new Map<number, number[]>();
    for (const { rank, row } of positions) {
      byRank.set(rank, [...(byRank.get(rank) ?? []), row]);
    }
    for (const rows of byRank.values()) {
      const sorted = [...rows].sort((a, b) => a - b);
      const gaps = sorted.slice(1).map((row, i) => row - (sorted[i] ?? 0));
      expect(Math.min(...gaps)).toBeGreaterThan(0.999);
    }
  });

  it('draws steps that wait for each other, without the lines back', () => {
    const { positions, routes } = layOut(3, [
      [0, 1],
      [1, 2],
      [2, 1],
    ]);
    expect(positions).toHaveLength(3);
    expect(positions.every(({ rank, row }) => rank >= 0 && row >= 0)).toBe(
      true,
    );
    expect(routes.length).toBeLessThan(3);
  });
});
