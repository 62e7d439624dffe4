import { renderInTestApp } from '@backstage/frontend-test-utils';
import { screen } from '@testing-library/react';
import { Markdown } from './Markdown';

const ROWS = Array.from({ length: 12 }, (_, at) => `- r${at}`).join('\n');

it.each([
  [
    'a paragraph',
    '# Title\n\n> A note\n\n![](a.png)\n\nTwo tents are cheaper.\n\nMore.',
    'Two tents are cheaper.',
  ],
  [
    'what a colon announces',
    'These are cheaper:\n\n- Alpha\n- Beta\n\nMore.',
    'These are cheaper: Alpha Beta',
  ],
  ['the beginning of a long list', ROWS, 'r0 r1 r2 r3 r4 r5 r6 r7 r8 r9 …'],
  ['nothing of a report without text', '# Title', ''],
])('keeps %s', async (_, text, lead) => {
  await renderInTestApp(<Markdown text={text} onlyLead />);
  const { textContent } = await screen.findByRole('article');
  expect(textContent?.replace(/\s+/g, ' ').trim()).toBe(lead);
});

it('keeps the table in a quoted answer', async () => {
  const text =
    'A model wrote:\n\n> Yes.\n>\n> | Plan | Seats |\n> | - | - |\n> | Team | 25 |';
  await renderInTestApp(<Markdown text={text} onlyLead />);
  expect(await screen.findByRole('cell', { name: '25' })).toBeVisible();
});
