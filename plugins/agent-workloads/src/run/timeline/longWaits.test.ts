import { cutLongWaits, toAxisPosition, fromAxisPosition } from './longWaits';

describe('cutLongWaits', () => {
  it.each([
    [
      'a short wait stays',
      [
        [0, 10],
        [50, 60],
      ],
      [[140, Infinity]],
    ],
    [
      'a long wait gets shorter',
      [
        [0, 10],
        [100, 105],
      ],
      [
        [70, 100],
        [165, Infinity],
      ],
    ],
    [
      'steps at the same time count once',
      [
        [0, 10],
        [2, 8],
      ],
      [[50, Infinity]],
    ],
    [
      'nothing is left out while a step is active',
      [
        [0, 10],
        [100, undefined],
      ],
      [],
    ],
    ['nothing is left out before the first step', [], []],
  ] as Array<[string, Array<[number, number | undefined]>, number[][]]>)(
    '%s',
    (_, work, cuts) => {
      const found = cutLongWaits(work.map(([from, to]) => ({ from, to })));
      expect(found.map(({ from, to }) => [from, to])).toEqual(cuts);
    },
  );
});

it.each([
  [10, 10],
  [25, 25],
  [105, 30],
])('places the time %s at %s, and finds it again', (ms, place) => {
  const cuts = [{ from: 25, to: 100 }];
  expect(toAxisPosition(ms, cuts)).toBe(place);
  expect(fromAxisPosition(place, cuts)).toBe(ms);
});

it('places all times of a cut at its start', () => {
  expect(toAxisPosition(60, [{ from: 25, to: Infinity }])).toBe(25);
});
