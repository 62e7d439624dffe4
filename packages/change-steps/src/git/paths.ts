// Git's paths are bytes in any encoding. The steps hold them as Latin-1 strings, which keep every byte.

export const splitPaths = (output: Buffer): string[] =>
  output.toString('latin1').split('\0').slice(0, -1);

export const joinPaths = (paths: string[]): Buffer =>
  Buffer.from(paths.map(path => `${path}\0`).join(''), 'latin1');

/** The first few paths, for a message. */
export function formatPaths(paths: string[]): string {
  const names = [...new Set(paths)].map(path =>
    JSON.stringify(Buffer.from(path, 'latin1').toString()),
  );
  const more = names.length > 5 ? ` and ${names.length - 5} more` : '';
  return names.slice(0, 5).join(', ') + more;
}
