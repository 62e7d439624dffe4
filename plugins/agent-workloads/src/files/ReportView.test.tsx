import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { renderInTestApp, TestApiProvider } from '@backstage/test-utils';
import { agentWorkloadsApiRef } from '../api';
import { rootRouteRef } from '../routes';
import type { Artifact } from './artifacts';
import { ReportView } from './ReportView';

const anArtifact = (file: string, view: Artifact['view']): Artifact => ({
  workload: { cluster: 'c', namespace: 'n', name: 'w' },
  attempt: 1,
  nodeId: 'n',
  step: 'propose',
  artifact: 'evidence',
  file,
  view,
  contentType: 'text/plain',
});
const report = anArtifact('report.md', 'markdown');
const artifacts = [
  report,
  anArtifact('list.md', 'markdown'),
  anArtifact('chart.png', 'image'),
  anArtifact('chart.svg', 'download'),
];

const LIST =
  '/agent-workloads/c/n/w/artifacts?artifact=n%2Fevidence%2Flist.md&attempt=1';

async function renderReport(markdown: BlobPart): Promise<void> {
  const readArtifact = async ({ file }: { file?: string }) =>
    new Blob([file === report.file ? markdown : 'picture']);
  await renderInTestApp(
    <TestApiProvider apis={[[agentWorkloadsApiRef, { readArtifact }]]}>
      <ReportView report={report} artifacts={artifacts} />
    </TestApiProvider>,
    { mountedRoutes: { '/agent-workloads': rootRouteRef } },
  );
}

it.each([
  ['in its place', '![Sales](chart.png)'],
  ['at the end', '![Sales][chart]\n\n[chart]: chart.png "By day"'],
  ['in HTML', '<img src="chart.png" alt="Sales" onerror="alert(1)">'],
])('shows a stored picture that a report names %s', async (_, markdown) => {
  await renderReport(markdown);
  const picture = await screen.findByRole('img', { name: 'Sales' });
  expect(picture).toHaveAttribute('src', expect.stringMatching(/^data:/));
  expect(picture).not.toHaveAttribute('onerror');
});

it.each([
  ['![Sales](gone.png)', /^Sales \(only images that the run stored/],
  ['![](gone.png)', /^gone.png \(only images that the run stored/],
  ['![Sales](chart.svg)', /^Sales \(only PNG, JPEG and WebP/],
  [
    '<img src="https://x.test/a.png" alt="Sales">',
    /^Sales \(only images that the run stored/,
  ],
  [
    '<img src="data:image/png;base64,AA" alt="Sales">',
    /^Sales \(only images that the run stored/,
  ],
  [
    '<img srcset="//x.test/a.png" alt="Sales">',
    /^Sales \(only images that the run stored/,
  ],
])('says why it does not show %s', async (markdown, words) => {
  await renderReport(markdown);
  expect(await screen.findByText(words)).toBeInTheDocument();
  expect(screen.queryByRole('img')).toBeNull();
});

it.each([
  ['list.md', LIST],
  ['./list.md#north', LIST],
  ['https://x.test/list.md', 'https://x.test/list.md'],
  ['/catalog', '/catalog'],
])('leads from %s to %s', async (link, page) => {
  await renderReport(`[the list](${link})`);
  const shown = await screen.findByRole('link', { name: /^the list/ });
  expect(shown).toHaveAttribute('href', page);
  expect(shown).toHaveAttribute('target', '_blank');
});

it('says that the run did not store the file of a link', async () => {
  await renderReport(
    'See [the list](gone.md), and [run](javascript:alert(1)).',
  );
  expect(await screen.findByText(/^See/)).toHaveTextContent(
    'See the list (the run did not store this file), and run.',
  );
  expect(screen.queryByRole('link')).toBeNull();
});

it.each([
  ['a heading', '[Go](#north--south)\n\n## North & South', 'North & South'],
  ['a heading in Hebrew', '[Go](#צפון)\n\n## צפון', 'צפון'],
  ['a footnote', 'Go[^Go]\n\n[^Go]: A note', 'A note ↩'],
])('scrolls from a link to %s', async (_, markdown, words) => {
  const scrolled = jest.spyOn(Element.prototype, 'scrollIntoView');
  await renderReport(markdown);
  const [link] = await screen.findAllByRole('link');
  if (!link) throw new Error('There is no link');
  await userEvent.click(link);
  expect(scrolled.mock.contexts).toEqual([
    expect.objectContaining({ textContent: expect.stringContaining(words) }),
  ]);
  scrolled.mockRestore();
});

it.each(['latin1', 'utf16le'] as const)(
  'names a report in %s without a mark, and offers its download',
  async encoding => {
    await renderReport(Uint8Array.from(Buffer.from('Pay Müller', encoding)));
    expect(
      await screen.findByText(/^report.md can’t be shown.*Save it as UTF-8/),
    ).toBeInTheDocument();
    expect(
      screen.getByRole('button', { name: 'Download report.md' }),
    ).toBeEnabled();
    expect(screen.queryByText(/ller/)).not.toBeInTheDocument();
  },
);

it('shows a report that ends inside a character', async () => {
  await renderReport(Uint8Array.from(Buffer.from('Müller: 5 €')).slice(0, -1));
  expect(await screen.findByText('Müller: 5 \ufffd')).toBeInTheDocument();
});
