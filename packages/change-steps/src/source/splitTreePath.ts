import { StepError } from '../StepError';

/** Splits `release/1.x/packages/api` with the output of `git ls-remote --symref`, because a branch may contain slashes. */
export function splitTreePath(
  { repository, treePath }: { repository: string; treePath: string },
  refs: string,
): { baseBranch: string; folder: string } {
  const branches: string[] = refs.match(/(?<=\trefs\/heads\/).+/g) ?? [];
  if (branches.length === 0) {
    throw new StepError(`${repository} is empty. Push a first commit to it.`);
  }
  const head = /^ref: refs\/heads\/(.+)\tHEAD$/m.exec(refs)?.[1];
  const segments = treePath.split('/').filter(name => name && name !== '.');
  const path = `${segments.join('/') || 'HEAD'}/`;
  const name = ['HEAD', ...branches].find(one => path.startsWith(`${one}/`));
  const baseBranch = name === 'HEAD' ? head : name;
  if (!name || !baseBranch) {
    const hint = head ? `Its default branch is ${head}.` : 'It has no default.';
    throw new StepError(
      `${repository} has no branch for "${treePath}". ${hint} Name a branch, not a tag or commit, in the component's source location in the catalog.`,
    );
  }
  return { baseBranch, folder: path.slice(name.length + 1, -1) };
}

/** The component's folder, if its location is on `baseBranch` or on the default branch. */
export function findFolder(
  target: { repository: string; treePath: string },
  baseBranch: string,
): string {
  const refs = `ref: refs/heads/${baseBranch}\tHEAD\n\trefs/heads/${baseBranch}`;
  return splitTreePath(target, refs).folder;
}
