import { expect, it } from 'vitest';
import { A, aRun, B, product } from '../../test/support/aRun';
import { quoteAnswer } from './citations';
import { readSummary } from './summary';

const facts = aRun({
  [A]: product('Ridge Tent', '1250.00 EUR'),
  [B]: product('Ridge Tent', '1000.00 EUR'),
});
const read = (text: string) =>
  readSummary(
    { kind: 'text', text },
    {
      objective: 'Is Harbor cheaper, with its 1,200 stores?',
      feedback: '',
      facts,
    },
  );

it.each([
  ['Overall, the Ridge Tent is 250 EUR (20 %) cheaper at Harbor.', []],
  ['The Ridge Tent costs 1,250.00 or 1.000,00 EUR at the two shops.', []],
  ['Patagonia sells the Ridge Tent for 999 EUR.', ['Patagonia', '999']],
  [
    'The Ridge Tent has sold 7,500 times, and earned a billion.',
    ['7,500', 'billion'],
  ],
  ['The Ridge Tent is on eBay in seven colors.', ['eBay', 'seven']],
])('flags what the facts lack in %j', (text, unverified) => {
  expect(read(text)).toMatchObject({ unverified, citesFacts: true });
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
    text: 'word '.repeat(1_200),
    cut: true,
  });
});

it('links only the pages that an answer cites', () => {
  const pages = [1, 2].map(number => ({
    number,
    url: `https://a.example/${number}`,
    title: '',
    description: '',
    text: '',
  }));
  expect(
    quoteAnswer(
      'Both [1-2]:\n- see https://made-up.example/x, a@b.example.',
      [],
      pages,
    ),
  ).toBe(
    '> Both \\[[1](<https://a.example/1>)\\] \\[[2](<https://a.example/2>)\\]:\n>\n> \\- see `https://made-up.example/x`, `a@b.example`.',
  );
});
