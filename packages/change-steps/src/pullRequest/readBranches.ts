import type { Git } from '../git/Git';
import { hashDiff, readTrailer, toChecksum } from './commit';
import { parseKeys } from './identity';
import type { Branch } from './planChange';

/** How often somebody may have selected "Update branch", and how far the base branch may have moved on since. */
const MAX_MERGES = 50;
const BASE_DEPTH = 2000;

interface Commit {
  id: string;
  tree: string;
  parents: string[];
  text: string;
}

export interface BranchQuery {
  baseBranch: string;
  prefixes: string[];
  /** Downloads only commits, and files when they are needed. */
  isPartial?: boolean;
}

/** The branches that start with one of the prefixes. */
export async function readBranches(
  git: Git,
  query: BranchQuery,
): Promise<Branch[]> {
  const fetch = (depth: number, ...refspecs: string[]) =>
    git.fetch(depth, refspecs, query.isPartial ? ['--filter=tree:0'] : []);
  const patterns = query.prefixes.map(prefix => `refs/heads/${prefix}*`);
  const refs = await git.text(['ls-remote', '--heads', 'origin', ...patterns]);
  const names: string[] = refs.match(/(?<=\trefs\/heads\/).+/g) ?? [];
  if (names.length === 0) return [];
  await fetch(1, ...names.map(name => `refs/heads/${name}:refs/ours/${name}`));
  const branches: Branch[] = [];
  for (const branch of names) {
    let tip = await readCommit(git, `refs/ours/${branch}`);
    let own: Commit | undefined = tip;
    if (!isUntouched(tip)) {
      await fetch(MAX_MERGES, `refs/heads/${branch}:refs/ours/${branch}`);
      await fetch(BASE_DEPTH, `refs/heads/${query.baseBranch}:refs/base`);
      tip = await readCommit(git, `refs/ours/${branch}`);
      own = await findUpdatedCommit(git, tip);
    }
    // A person's commits are on top of ours, or replace it.
    const history = await git.text([
      'log',
      '--first-parent',
      '-1',
      '--format=%B',
      '--grep=^Agent-Workloads-Keys:',
      tip.id,
    ]);
    branches.push({
      branch,
      tip: tip.id,
      ownCommit: own?.id,
      checksum: own && toChecksum(own.tree, own.parents),
      patchSha256: own && readTrailer(own.text, 'Patch'),
      baseBranch: readTrailer(history, 'Branch'),
      keys: parseKeys(history),
    });
  }
  return branches;
}

async function readCommit(git: Git, name: string): Promise<Commit> {
  const id = await git.text(['rev-parse', name]);
  const text = await git.text(['cat-file', 'commit', id]);
  const headers = text.slice(0, text.indexOf('\n\n'));
  const [tree = '', ...parents] =
    headers.match(/(?<=^(tree|parent) )\w+$/gm) ?? [];
  return { id, tree, parents, text };
}

function isUntouched({ text, tree, parents }: Commit): boolean {
  return readTrailer(text, 'Checksum') === toChecksum(tree, parents);
}

/** Our commit, if the base branch was only merged into the branch or the commit rebased on it, and the diff is the same. */
async function findUpdatedCommit(
  git: Git,
  tip: Commit,
): Promise<Commit | undefined> {
  const base = new Set((await git.text(['rev-list', 'refs/base'])).split('\n'));
  let commit = tip;
  for (let merges = 1; commit.parents.length > 1; merges++) {
    const [first = '', ...merged] = commit.parents;
    if (merges === MAX_MERGES || !merged.every(id => base.has(id)))
      return undefined;
    commit = await readCommit(git, first);
  }
  const [parent = ''] = commit.parents;
  if (!base.has(parent)) return undefined;
  // With the same parent, it was amended and not rebased.
  if (!isUntouched(commit) && readTrailer(commit.text, 'Base') === parent)
    return undefined;
  const expected = isUntouched(commit)
    ? await hashDiff(git, parent, commit.id)
    : readTrailer(commit.text, 'Diff');
  const actual = await hashDiff(git, tip.parents.at(-1) ?? '', tip.id);
  return actual === expected ? commit : undefined;
}
