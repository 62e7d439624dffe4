import { globSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { createMockDirectory } from '@backstage/backend-test-utils';
import type { FileLink } from './readPage';
import { readSite, shownFile, type Site } from './readSite';
import { writeSite } from './writeSite';

const ROOT = resolve(__dirname, '../../../..');

/** Lists the links that lead nowhere. */
function deadLinks(root: string, { pages, pictures }: Site): string[] {
  const isDead = ({ file, anchor }: FileLink) => {
    const shown = shownFile(root, file);
    if (!shown) return true;
    return (
      !pictures.has(shown) &&
      anchor !== '' &&
      !pages.get(shown)?.anchors.includes(anchor)
    );
  };
  return [...pages].flatMap(([from, { links }]) =>
    links
      .filter(isDead)
      .map(({ file, anchor }) => `${from}: ${file}${anchor && `#${anchor}`}`),
  );
}

describe('the documents', () => {
  const site = readSite(ROOT, ['README.md', 'SECURITY.md']);

  it('have a target for every link', () => {
    expect(deadLinks(ROOT, site)).toEqual([]);
  });

  it('have the same menu in docs/README.md and mkdocs.yml, with every page', () => {
    const start = 'docs/README.md';
    const links = site.pages.get(start)?.links.map(({ file }) => file) ?? [];
    const menu = site.nav.flatMap(({ files }) => files);
    expect(menu).toEqual([
      start,
      ...links.filter(file => file.startsWith('docs/')),
    ]);
    const files = globSync('docs/**/*.md', { cwd: ROOT });
    expect([...menu].sort()).toEqual(files.sort());
  });
});

describe('a site', () => {
  const folder = createMockDirectory();
  const output = createMockDirectory();

  it('shows other files, and the text of dead links', () => {
    folder.setContent({
      'project/mkdocs.yml': 'nav: [README.md, {How to: [how-to/run.md]}]',
      'project/docs/README.md':
        '# Start <here>\n\n[run](how-to/run.md#run-it) [no](how-to/run.md#stop)',
      'project/docs/how-to/run.md':
        '# Run it!\n\n[code](../../run.sh) [gone](gone.md) [secret](../../../secret)',
      'project/run.sh': 'echo "<run>"',
      secret: 'secret',
    });
    const root = folder.resolve('project');

    expect(deadLinks(root, readSite(root))).toEqual([
      'docs/README.md: docs/how-to/run.md#stop',
      'docs/how-to/run.md: docs/how-to/gone.md',
      'docs/how-to/run.md: ../secret',
    ]);
    writeSite(root, output.path);
    const read = (file: string) => readFileSync(output.resolve(file), 'utf8');
    expect(read('index.html')).toContain('href="how-to/run/#run-it"');
    expect(read('how-to/run/index.html')).toContain(
      '<a href="../../repository/run.sh/">code</a> <a>gone</a> <a>secret</a>',
    );
    expect(read('how-to/run/index.html')).toContain('Start &lt;here&gt;</a>');
    expect(read('repository/run.sh/index.html')).toContain('&lt;run&gt;');
    expect(JSON.parse(read('search/search_index.json')).docs).toContainEqual({
      location: 'how-to/run/',
      title: 'Run it!',
      text: 'Run it!\ncode gone secret',
    });
  });
});
