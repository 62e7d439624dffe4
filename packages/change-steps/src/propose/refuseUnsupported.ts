import type { Version } from '../git/diffIndex';
import type { Git } from '../git/Git';
import { formatPaths, joinPaths, splitPaths } from '../git/paths';
import type { Source } from '../source/source';
import { StepError } from '../StepError';

const MAX_POINTER_BYTES = 1024;

/** Names the files that a change must not touch. Git itself refuses every spelling of `.git`. */
export async function refuseUnsupported(
  git: Git,
  versions: Version[],
  { folder, baseCommit }: Source,
): Promise<void> {
  const refuse = (what: string, isRefused: (file: Version) => boolean) => {
    const paths = formatPaths(versions.filter(isRefused).map(one => one.path));
    if (!paths) return;
    throw new StepError(
      `${what} can't be changed: ${paths}. Leave them out of the change.`,
    );
  };
  const prefix = folder && Buffer.from(`${folder}/`).toString('latin1');
  refuse(
    `Files outside the component's folder ${folder}`,
    ({ path }) => !path.startsWith(prefix),
  );
  refuse(
    'Submodules and nested repositories',
    ({ path, mode }) => mode === '160000' || /^\.gitmodules$/i.test(path),
  );
  // The base's attributes count, because the change could remove them.
  await git.run(['read-tree', baseCommit]);
  const tracked = await findLfsPaths(git, versions);
  const pointers = await findLfsPointers(git, versions);
  refuse(
    'Git LFS files',
    ({ path, id }) => tracked.includes(path) || pointers.includes(id),
  );
}

async function findLfsPaths(git: Git, versions: Version[]): Promise<string[]> {
  const input = joinPaths(versions.map(({ path }) => path));
  const command = ['check-attr', '--cached', '-z', '--stdin', 'filter'];
  const fields = splitPaths(await git.run(command, { input }));
  return fields.filter((_, at) => at % 3 === 0 && fields[at + 2] === 'lfs');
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
