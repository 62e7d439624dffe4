import type { Git } from './Git';

// Git's paths are bytes in any encoding. The steps hold them as Latin-1 strings, which keep every byte.

export const splitPaths = (output: Buffer): string[] =>
  output.toString('latin1').split('\0').slice(0, -1);

export const joinPaths = (paths: string[]): Buffer =>
  Buffer.from(paths.map(path => `${path}\0`).join(''), 'latin1');

export const decodePath = (path: string): string =>
  Buffer.from(path, 'latin1').toString();

/** What the paths in a folder start with. */
export const toPrefix = (folder: string): string =>
  folder && Buffer.from(`${folder}/`).toString('latin1');

/** The value of an attribute for each path, as a commit sets it. This replaces the index. */
export async function readAttribute(
  git: Git,
  commit: string,
  name: string,
  paths: string[],
): Promise<Map<string, string | undefined>> {
  await git.run(['read-tree', commit]);
  const command = ['check-attr', '--cached', '-z', '--stdin', name];
  const fields = splitPaths(
    await git.run(command, { input: joinPaths(paths) }),
  );
  return new Map(paths.map((path, index) => [path, fields[index * 3 + 2]]));
}

/** The first few paths, for a message. */
export function formatPaths(paths: string[]): string {
  const names = [...new Set(paths)].map(path =>
    JSON.stringify(decodePath(path)),
  );
  const more = names.length > 5 ? ` and ${names.length - 5} more` : '';
  return names.slice(0, 5).join(', ') + more;
}
