import { globSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';

const ROOT = resolve(__dirname, '../../../..');
const FOLDERS = [
  'docs',
  'e2e',
  'examples',
  'install',
  'packages',
  'plugins',
  'scripts',
  'templates',
];
/** Pages cite the backend plugin's folders without their package. */
const BACKEND_FOLDERS = ['core', 'features', 'schema'];
const SOURCE_FILE = /\.(tsx?|[cm]?js|py|go|sh|rego)$/;
/** The installation guides name these in the reader's own Backstage. */
const IN_OTHER_APPS = ['examples/org.yaml'];

const repositoryPaths = globSync(
  FOLDERS.map(folder => `${folder}/**`),
  {
    cwd: ROOT,
    exclude: path => ['node_modules', 'dist'].includes(basename(path)),
  },
).map(path => `/${path}`);

/** Checks inline code with a slash. A page can leave out the start of a path. `site.test.ts` checks links. */
function findMissingPaths(markdown: string): string[] {
  const cited = markdown.match(/(?<=`)\w[\w-]*\/[\w./-]*(?=`)/g) ?? [];
  return cited.filter(isInRepository).filter(path => {
    const end = `/${path.replace(/\/$/, '')}`;
    return !repositoryPaths.some(existing => existing.endsWith(end));
  });
}

/** False for other names with a slash, such as annotations and time zones. */
function isInRepository(path: string): boolean {
  return (
    !IN_OTHER_APPS.includes(path) &&
    (SOURCE_FILE.test(path) ||
      [...FOLDERS, ...BACKEND_FOLDERS].some(folder =>
        path.startsWith(`${folder}/`),
      ))
  );
}

it('finds every repository path that the docs cite', () => {
  const pages = globSync(
    [
      '*.md',
      'docs/**/*.md',
      '{e2e,packages/*,plugins/*,templates/*}/README.md',
      'plugins/*/src/**/README.md',
    ],
    { cwd: ROOT },
  );
  const missing = pages.flatMap(page =>
    findMissingPaths(readFileSync(join(ROOT, page), 'utf8')).map(
      path => `${page}: ${path}`,
    ),
  );
  expect(missing).toEqual([]);
});

it('reports a moved file and a missing folder', () => {
  expect(
    findMissingPaths(
      '`docs/readSite.ts`, `moved/readSite.ts`, `install/gone/`, `Europe/Berlin`',
    ),
  ).toEqual(['moved/readSite.ts', 'install/gone/']);
});
