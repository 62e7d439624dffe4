import { renderInTestApp } from '@backstage/test-utils';
import * as fc from 'fast-check';
import { rootRouteRef } from '../routes';
import { readCsv } from './csv';
import { CsvTable } from './CsvTable';
import { parseDiff } from './diff/parseDiff';
import { formatJson } from './formatJson';
import { Markdown } from './Markdown';
import { splitTextBlocks } from './splitTextBlocks';
import { unwrapMarkdownFence, withFrontMatterAsCode } from './wholeFence';

let page: Awaited<ReturnType<typeof renderInTestApp>>;

beforeEach(async () => {
  page = await renderInTestApp(<div />, {
    mountedRoutes: { '/agent-workloads': rootRouteRef },
  });
});

function renderReport(report: string): string | null {
  page.rerender(
    <Markdown text={withFrontMatterAsCode(unwrapMarkdownFence(report))} />,
  );
  return page.container.textContent;
}

const TAGS =
  'script style template textarea select col table tr td svg div details'
    .split(' ')
    .flatMap(tag => [`<${tag}>`, `</${tag}>`]);

it.each<[string, (text: string) => unknown, string[]]>([
  ['HTML tags', renderReport, ['a ', ...TAGS]],
  [
    'unclosed HTML',
    renderReport,
    [
      'a ',
      '<!--',
      '-->',
      '<?',
      '?>',
      '<![CDATA[',
      '<!A',
      '<div',
      '<b c="',
      '"',
      '>',
      '</',
    ],
  ],
  [
    'Markdown',
    renderReport,
    [
      '[a]:',
      '[a]: b "',
      '"',
      '[^a]: ',
      '```',
      '```md',
      '---',
      '|a|\n|-|',
      '> ',
      '- ',
    ],
  ],
  ['a table', readCsv, ['"', '\\"', ',', ';', '\t', '\r', '\0', '#', 'sep=;']],
  [
    'a diff',
    parseDiff,
    [
      'diff --git a/a b/a',
      '--- a\n+++ b',
      '@@ -1,3 +1 @@',
      'GIT binary patch',
      '-- ',
      '\\',
    ],
  ],
  [
    'JSON',
    text => formatJson(JSON.stringify(text.split('\n'))),
    ['"', '\\', '{', ']'],
  ],
  ['plain text', splitTextBlocks, ['\n'.repeat(499), '\r']],
])('drops no line of %s', async (_, filter, tokens) => {
  const noise = fc.string({
    unit: fc.constantFrom('\n', ...tokens),
    maxLength: 3,
  });
  await fc.assert(
    fc.property(fc.array(noise), noises => {
      const text = noises.map((line, at) => `${line}\nrow${at}.\n`).join('');
      const shown = JSON.stringify(filter(text));
      noises.forEach((_line, at) => expect(shown).toContain(`row${at}.`));
    }),
    { seed: 1, numRuns: 100 },
  );
});

it('shows the first and the last rows of a long table', () => {
  const text = `first\n${'x\n'.repeat(1000)}total`;
  page.rerender(<CsvTable text={text} />);
  expect(page.container).toHaveTextContent(
    /firstx+\[Rows left out: \d+\]x+total$/,
  );
});
