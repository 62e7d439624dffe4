import type { Version } from '../git/diffIndex';

const LOCKFILE =
  /(?<=^|\/)(package-lock\.json|npm-shrinkwrap\.json|pnpm-lock\.yaml|go\.sum|go\.work\.sum|(yarn|bun|deno|Cargo|uv|poetry|pdm|Pipfile|Gemfile|composer|mix|pubspec)\.lock)$/;

export const isLockfile = (path: string): boolean => LOCKFILE.test(path);

/** True if the content of a lockfile in a folder above `prefix` changes, as in a workspace whose package gets a new dependency. */
export function isWorkspaceLockfile(
  [before, after]: [Version, Version],
  prefix: string,
): boolean {
  return (
    before.path === after.path &&
    [before, after].every(({ mode }) => mode === '100644') &&
    isLockfile(after.path) &&
    prefix.startsWith(after.path.replace(LOCKFILE, ''))
  );
}
