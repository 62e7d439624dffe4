import { layOut } from './layeredLayout';
import {
  BOX_HEIGHT,
  BOX_WIDTH,
  type Direction,
  draw,
  intersects,
} from './stepGraph';

const DIAMOND = layOut(4, [
  [0, 1],
  [0, 2],
  [1, 3],
  [2, 3],
]);

describe('draw', () => {
  it.each<[Direction, 'x' | 'y', number]>([
    ['right', 'x', BOX_WIDTH],
    ['down', 'y', BOX_HEIGHT],
  ])('leads to the %s', (direction, axis, size) => {
    const { corners } = draw(DIAMOND, direction);
    const [first, second, third, last] = corners.map(corner => corner[axis]);
    expect(second).toBe(third);
    expect(second).toBeGreaterThan((first ?? 0) + size);
    expect(last).toBeGreaterThan((second ?? 0) + size);
  });

  it.each<Direction>(['right', 'down'])(
    'keeps all boxes and lines in the drawing (%s)',
    direction => {
      const { corners, lines, width, height } = draw(DIAMOND, direction);
      for (const { x, y } of corners) {
        expect(x).toBeGreaterThan(0);
        expect(y).toBeGreaterThan(0);
        expect(x + BOX_WIDTH).toBeLessThan(width);
        expect(y + BOX_HEIGHT).toBeLessThan(height);
      }
      expect(lines).toHaveLength(4);
      expect(lines.every(({ area }) => area.right < width)).toBe(true);
    },
  );
});

describe('intersects', () => {
  const area = { left: 10, top: 10, right: 20, bottom: 20 };
  it.each([
    ['beside it', { ...area, left: 21, right: 30 }, false],
    ['below it', { ...area, top: 21, bottom: 30 }, false],
    ['in it', { left: 12, top: 12, right: 13, bottom: 13 }, true],
    ['round it', { left: 0, top: 0, right: 99, bottom: 99 }, true],
  ])('tells whether an area is %s', (_, other, expected) => {
    expect(intersects(area, other)).toBe(expected);
  });
});
