import type { Diff, Version } from '../git/diffIndex';
import type { Git } from '../git/Git';
import { formatPaths, readAttribute, toPrefix } from '../git/paths';
import type { Source } from '../source/source';
import { StepError } from '../StepError';
import { isWorkspaceLockfile } from './lockfiles';

const MAX_POINTER_BYTES = 1024;

/** Names the files that a change must not touch. Git itself refuses every spelling of `.git`. */
export async function refuseUnsupported(
  git: Git,
  { files }: Diff,
  { folder, baseCommit }: Pick<Source, 'folder' | 'baseCommit'>,
): Promise<void> {
  const versions = files.flat();
  const refuse = (what: string, isRefused: (file: Version) => boolean) => {
    const names = formatPaths(versions.filter(isRefused).map(one => one.path));
    if (!names) return;
    throw new StepError(
      `${what} can't be changed: ${names}. Leave them out of the change.`,
    );
  };
  const prefix = toPrefix(folder);
  const lockfiles = files
    .filter(file => isWorkspaceLockfile(file, prefix))
    .flat();
  refuse(
    `Files outside the component's folder ${folder}`,
    file => !file.path.startsWith(prefix) && !lockfiles.includes(file),
  );
  refuse(
    'Submodules and nested repositories',
    ({ path, mode }) => mode === '160000' || /^\.gitmodules$/i.test(path),
  );
  // The base's attributes count, because the change could remove them.
  const paths = versions.map(({ path }) => path);
  const filters = await readAttribute(git, baseCommit, 'filter', paths);
  const pointers = await findLfsPointers(git, versions);
  refuse(
    'Git LFS files',
    ({ path, id }) => filters.get(path) === 'lfs' || pointers.includes(id),
  );
}

async function findLfsPointers(
  git: Git,
  versions: Version[],
): Promise<string[]> {
  const sizes = await git.text(['cat-file', '--batch-check'], {
    input: versions.map(({ id }) => id).join('\n'),
  });
  const small = [...sizes.matchAll(/^(\w+) blob (\d+)$/gm)]
    .filter(([, , size]) => Number(size) < MAX_POINTER_BYTES)
    .map(([, id]) => id);
  const contents = await git.text(['cat-file', '--batch'], {
    input: small.join('\n'),
  });
  return contents.match(/^\w+(?= blob \d+\nversion https:\/\/git-lfs)/gm) ?? [];
}
