import { globSync, readFileSync } from 'node:fs';

const read = (file: string): string => readFileSync(file, 'utf8');

export const VERSION: string = JSON.parse(read('package.json')).version;
export const INSTALLER_FILE = `agent-workloads-installer-${VERSION}.tgz`;

/** Everything that doesn't have the version of this tag. */
export function findVersionProblems(tag: string): string[] {
  const files = globSync([
    'package.json',
    '{e2e,packages/*,plugins/*}/package.json',
  ]);
  const versions = [
    ...files.map(file => [file, JSON.parse(read(file)).version]),
    ...['install/portal/values.yaml', ...globSync('docs/**/*.md')].flatMap(
      file =>
        [
          ...read(file).matchAll(
            /(?:tag: |-steps:|-installer-)(\d+\.\d+\.\d+)/g,
          ),
        ].map(([, version]) => [file, version]),
    ),
  ];
  const hasNotes = read('docs/reference/release-notes.md').includes(
    `\n## ${VERSION}\n`,
  );
  return [
    ...versions
      .filter(([, version]) => `v${version}` !== tag)
      .map(
        ([file, version]) =>
          `${file} has the version ${version}, but the tag is ${tag}.`,
      ),
    ...(hasNotes ? [] : [`The release notes have no section "${VERSION}".`]),
  ];
}
