import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Diff } from '../git/diffIndex';
import type { Git } from '../git/Git';
import { decodePath, readAttribute, splitPaths, toPrefix } from '../git/paths';
import type { Source } from '../source/source';
import { StepError } from '../StepError';
import { isLockfile } from './lockfiles';

const DEFAULT_KIB = 512;
const MAX_KIB = 2048;

export type FlaggedPaths = NonNullable<
  NonNullable<ProposedAction['evidence']>['paths']
>;

/** What the gate collapses or flags. Only the base commit counts, so that a change can't hide its own files. */
export async function describeFiles(
  git: Git,
  { files }: Diff,
  { baseCommit, folder }: Source,
): Promise<FlaggedPaths> {
  const prefix = toPrefix(folder);
  const paths = files.flat().map(({ path }) => path);
  const attribute = await readAttribute(
    git,
    baseCommit,
    'linguist-generated',
    paths,
  );
  const isGenerated = (path: string) =>
    ['set', 'true'].includes(attribute.get(path) ?? '') || isLockfile(path);
  const nested = splitPaths(
    await git.run(['ls-tree', '-rz', '--name-only', baseCommit]),
  )
    .filter(path => /\/catalog-info\.ya?ml$/.test(path))
    .map(path => path.replace(/[^/]+$/, ''))
    .filter(other => other !== prefix && other.startsWith(prefix));
  const list = (isListed: (paths: string[]) => boolean) => {
    const found = files
      .filter(versions => isListed(versions.map(({ path }) => path)))
      .map(([, { path }]) => decodePath(path));
    return found.length > 0 ? found : undefined;
  };
  return {
    generated: list(both => both.every(isGenerated)),
    outsideFolder: list(both => both.some(path => !path.startsWith(prefix))),
    otherComponent: list(both =>
      both.some(path => nested.some(other => path.startsWith(other))),
    ),
  };
}

/** Limits the part of the diff that approvers are expected to read. */
export async function refuseLargeDiff(
  git: Git,
  { patch, tree }: Diff,
  options: { baseCommit: string; generated?: string[]; maxKib?: string },
): Promise<void> {
  const { baseCommit, generated } = options;
  const limit = Math.min(Number(options.maxKib) || DEFAULT_KIB, MAX_KIB);
  const args = [
    'diff-tree',
    '-r',
    '--find-renames',
    '--binary',
    '--full-index',
  ];
  const exempt =
    generated &&
    (await git.run([...args, baseCommit, tree, '--', ...generated]));
  const kib = Math.ceil((patch.length - (exempt?.length ?? 0)) / 1024);
  if (kib <= limit) return;
  const raise =
    kib <= MAX_KIB
      ? ", or ask the environment's owner to raise maxDiffKib"
      : '';
  throw new StepError(
    `Without lockfiles and generated files, the diff has ${kib} KiB, and the limit is ${limit} KiB, so that approvers can read all of it. Split the change, or mark generated files as linguist-generated in .gitattributes first${raise}.`,
  );
}
