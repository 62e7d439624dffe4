import { expect, it } from 'vitest';
import { OutputExcerpt } from '../src/change/OutputExcerpt';

const CODES = [
  '\u001b]8;;a',
  '\u001b[',
  '\u001b[31m',
  '\u001b\\',
  '\u0007',
  '\r',
];

function toExcerpt(lines: string[]): string {
  const excerpt = new OutputExcerpt();
  lines.forEach(line => excerpt.add(`${line}\n`));
  return excerpt.toString();
}

it('drops no line between any two terminal codes', () => {
  for (const before of CODES)
    for (const after of CODES)
      expect(toExcerpt([before, '1 failed', after])).toContain('1 failed');
});

it('keeps both ends of a long output, and marks the cut', () => {
  expect(
    toExcerpt(['first', ...Array<string>(100).fill('x'.repeat(999)), 'last']),
  ).toMatch(/^first[x\n]+\[Cut here\. 60011 characters .*\][x\n]+last$/);
});
