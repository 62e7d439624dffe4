import * as fc from 'fast-check';
import { shortenLine } from './logRecord';
import { readSpans } from './readSpans';
import {
  addText,
  flushLastLine,
  countLines,
  NO_LOG,
  type LogText,
} from './logText';

const getLines = ({ blocks }: LogText) => blocks.flatMap(({ lines }) => lines);
const numbers = (from: number, to: number) =>
  Array.from({ length: to - from }, (_, n) => `${from + n}\n`).join('');

it('joins lines that arrive in parts', () => {
  const log = ['a\nb', 'c\r\n', '\nd'].reduce(
    (before, text) => addText(before, text),
    NO_LOG,
  );
  expect(getLines(log)).toEqual(['a', 'bc', '']);
  expect(getLines(flushLastLine(log))).toEqual(['a', 'bc', '', 'd']);
});

it.each([
  ['a progress bar', ['  0 %\r 50 %\r100 %\r\ndone\n'], ['… 100 %', 'done']],
  [
    'one that arrives in parts',
    ['  0 %\r', ' 50 %', '\r100 %\r', '\n'],
    ['… 100 %'],
  ],
  [
    'colours',
    ['\u001b[31m1/2\u001b[0m\r\u001b[32m2/2\u001b[0m\n'],
    ['… \u001b[32m2/2\u001b[0m'],
  ],
  ['a line before a last code', ['done\r\u001b[0m\n'], ['done']],
  ['Windows line ends', ['a\r\n\r\nb\r\n'], ['a', '', 'b']],
])('shows the last state of %s', (_, parts, lines) => {
  expect(
    getLines(parts.reduce((log, part) => addText(log, part), NO_LOG)),
  ).toEqual(lines);
});

it('keeps little of a progress bar without an end', () => {
  let log = NO_LOG;
  for (let n = 0; n < 1000; n += 1) log = addText(log, `${n} %\r`);
  expect(log.open.length).toBeLessThan(20);
});

it('keeps full blocks as they are, and numbers them', () => {
  const before = addText(NO_LOG, numbers(0, 250));
  const after = addText(before, numbers(250, 999));
  expect(getLines(after)).toEqual(numbers(0, 999).trim().split('\n'));
  expect(after.blocks[1]).toBe(before.blocks[1]);
  expect(
    after.blocks.every(({ first, lines }) => lines[0] === `${first}`),
  ).toBe(true);
});

it('keeps the newest 100,000 lines, and says so', () => {
  const log = addText(
    addText(NO_LOG, numbers(0, 99_999)),
    numbers(99_999, 150_050),
  );
  expect(log.cut).toBe(true);
  expect(countLines(log)).toBeGreaterThanOrEqual(100_000);
  expect(countLines(log)).toBeLessThan(100_200);
  expect(getLines(log).at(-1)).toBe('150049');
});

it('keeps little of a log with enormous lines', () => {
  let log = NO_LOG;
  for (let n = 0; n < 40; n += 1)
    log = addText(log, `${'x'.repeat(100_000)}\n`.repeat(20));
  expect(log.cut).toBe(true);
  expect(log.chars).toBeLessThanOrEqual(50_000_000);
});

it('keeps a pinned line with its number, and drops the newest lines instead', () => {
  const log = addText(NO_LOG, numbers(0, 2000), 300, 750);
  expect(log).toMatchObject({ cut: true, isFull: true });
  expect(log.blocks.map(({ first }) => first)).toEqual([600, 700, 800, 900]);
  expect(log.blocks[1]?.lines[50]).toBe('750');
  expect(addText(log, 'later\n', 300, 750)).toBe(log);
});

it('shows the end of every line, and its start or a marker', async () => {
  const noise = fc.string({
    unit: fc.constantFrom(
      '\r',
      '\u001b]8;;a',
      '\u001b\\',
      '\u001b[2K',
      'x'.repeat(3000),
    ),
  });
  await fc.assert(
    fc.property(fc.array(noise), noises => {
      const log = noises
        .flatMap(text => [`start ${text}`, ' end\n'])
        .reduce((before, text) => addText(before, text), NO_LOG);
      const shown = getLines(log).map(line =>
        readSpans(shortenLine(line))
          .map(({ text }) => text)
          .join(''),
      );
      expect(shown).toEqual(
        noises.map(() => expect.stringMatching(/^(start|…) .* end$/)),
      );
    }),
    { seed: 1, numRuns: 100 },
  );
});
