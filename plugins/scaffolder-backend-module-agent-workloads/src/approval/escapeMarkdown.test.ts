import { assert, constantFrom, array, property } from 'fast-check';
import { JSDOM } from 'jsdom';
import { micromark } from 'micromark';
import { gfm, gfmHtml } from 'micromark-extension-gfm';
import { escapeMarkdown } from './escapeMarkdown';

/** What people read on the page of a task. Backstage reads Markdown with the same library. */
function readOnPage(markdown: string): string {
  const html = micromark(markdown, {
    extensions: [gfm()],
    htmlExtensions: [gfmHtml()],
    allowDangerousHtml: true,
  });
  // A browser shows a line end in HTML as a space.
  const page = JSDOM.fragment(html.replaceAll('\n', ' '));
  for (const line of page.querySelectorAll('br')) line.replaceWith('\n');
  return page.textContent ?? '';
}

const spaced = (text: string) =>
  text
    .split('\n')
    .map(line => line.trim().replace(/\s+/g, ' '))
    .join('\n')
    .trim();

it.each([
  'Take 2*100 GB, not 1*200 GB',
  '3~5 days & 200~300 EUR, CPU < 20 % <b>',
  '[no](//x) ![x](y.png) `a` a_b_c _d_',
  'Only:\n- one\n2. two\n# 3\n\n    four\n***\n| a | b |\n| --- | --- |',
  'C:\\temp &amp; <!-- not hidden -->',
])('shows %j as it is', text => {
  expect(spaced(readOnPage(escapeMarkdown(text)))).toBe(spaced(text));
});

it('adds no signs to ordinary sentences, because the log of a task shows them', () => {
  const text = 'Smaller, please: CPU < 20 % & 12.50 EUR (not 13.00)';
  expect(escapeMarkdown(text)).toBe(text);
});

it('shows every text as it is', async () => {
  const parts = constantFrom(
    ...'<>&*_~[]|\\=+-`#!().:/@^"\'$%{}\n\n  1ab'.split(''),
    'שלום',
    '👩‍🚀',
    'é',
    'e\u0301',
    'www.x.example',
    '&lt;',
    '</b>',
    '12.',
  );
  await assert(
    property(array(parts, { maxLength: 24 }), all => {
      const text = all.join('');
      expect(spaced(readOnPage(escapeMarkdown(text)))).toBe(spaced(text));
    }),
    { seed: 36, numRuns: 300 },
  );
});
