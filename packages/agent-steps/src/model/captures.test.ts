import { expect, it } from 'vitest';
import { shortfall } from './captures';

const page = { url: 'https://shop.example/', seed: 'https://shop.example/' };
const captured = {
  ...page,
  viewport: { file: '1.png', bytes: 1, cut: false },
};
const failed = { ...page, message: 'The site answered 500' };

it.each([
  ['one captured page', [captured, failed], 1, undefined],
  ['every page, though more are wanted', [captured], 6, undefined],
  ['no picture where none is wanted', [failed], 0, undefined],
  ['no page at all', [], 1, undefined],
  [
    'fewer pages than wanted',
    [captured, failed, failed],
    2,
    'Only 1 of 3 pages could be captured, and min_captures asks for 2. https://shop.example/: The site answered 500',
  ],
  [
    'no picture where one is wanted',
    [failed],
    1,
    'The page could not be captured. https://shop.example/: The site answered 500',
  ],
])('judges %s', (_, captures, minimum, problem) => {
  expect(shortfall(captures, minimum)).toBe(problem);
});
