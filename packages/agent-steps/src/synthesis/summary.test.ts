import { expect, it } from 'vitest';
import { A, aRun, B, product } from '../../test/support/aRun';
import { readSummary } from './summary';

const facts = aRun({
  [A]: product('Ridge Tent', '1250.00 EUR'),
  [B]: product('Ridge Tent', '1000.00 EUR'),
});
const read = (text: string) =>
  readSummary({ kind: 'text', text }, facts, { pages: [], characters: 0 });

it('accepts an answer that is mostly a table of numbers', () => {
  expect(
    read(
      '| Ridge Tent | 20 |\n| ---------- | -------- |\n| 20 × 1250.00 | 25000.00 |',
    ),
  ).toMatchObject({ kind: 'model', citesFacts: true });
});

it('notices a text that is about something else', () => {
  expect(read('it is a fine day for a walk.')).toMatchObject({
    citesFacts: false,
  });
});

it.each([
  ['', /empty/],
  ['ok', /too short/],
  ['{}{}{}{}{}{}{}{}{}{}{}{}{}', /not prose/],
  ['\u0000\u0001\u0002 \n', /empty/],
])('has no summary for %j', (answer, reason) => {
  expect(read(answer)).toEqual({
    kind: 'none',
    reason: expect.stringMatching(reason),
  });
});

it('cuts a long text', () => {
  expect(read('word '.repeat(10_000))).toMatchObject({
    text: 'word '.repeat(2_400),
    cut: true,
  });
});
