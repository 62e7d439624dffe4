import { GitError, type Git } from '../git/Git';
import type { Diff } from '../git/diffIndex';
import { splitPaths } from '../git/paths';

/** The part of a patch for each path. Both are in Latin-1, which keeps every byte. */
type FilePatches = Map<string, string>;

export interface Comparison {
  /** From the approved result to the proposed one, both on today's base. */
  changes: Buffer;
  /** For the files where the approved patch no longer applies: from its text to that of the proposed one. */
  conflicts: Buffer;
}

/** Leaves out what others have committed since the approval. It overwrites the index. */
export async function compareDiffs(
  git: Git,
  base: string,
  approved: Buffer,
  proposed: Diff,
): Promise<Comparison> {
  const before = await splitPatch(git, approved);
  const after = await splitPatch(git, proposed.patch);
  const conflicting: string[] = [];
  await git.run(['read-tree', base]);
  if (!(await tryApply(git, approved.toString('latin1')))) {
    for (const [path, patch] of before) {
      if (await tryApply(git, patch)) continue;
      conflicting.push(path);
      // So that the file appears only among the conflicts.
      await tryApply(git, after.get(path) ?? '');
    }
  }
  const diffTrees = (from: string, to: string) =>
    git.run(['diff-tree', '-r', '-p', '--find-renames', from, to]);
  return {
    changes: await diffTrees(await git.text(['write-tree']), proposed.tree),
    conflicts: await diffTrees(
      await storePatches(git, before, conflicting),
      await storePatches(git, after, conflicting),
    ),
  };
}

async function tryApply(git: Git, patch: string): Promise<boolean> {
  try {
    const input = Buffer.from(patch, 'latin1');
    await git.run(['apply', '--cached', '--whitespace=nowarn'], { input });
    return true;
  } catch (error) {
    if (error instanceof GitError) return false;
    throw error;
  }
}

async function splitPatch(git: Git, input: Buffer): Promise<FilePatches> {
  const parts = input.toString('latin1').split(/(?<=\n)(?=diff --git )/);
  const stats = await git.run(['apply', '--numstat', '-z'], { input });
  const patches: FilePatches = new Map();
  for (const [index, line] of splitPaths(stats).entries()) {
    const path = line.replace(/^\S+\t\S+\t/, '');
    // A file that becomes a symlink has two parts.
    patches.set(path, (patches.get(path) ?? '') + (parts[index] ?? ''));
  }
  return patches;
}

/** Returns a tree in which each path holds the text of its patch. */
async function storePatches(
  git: Git,
  patches: FilePatches,
  paths: string[],
): Promise<string> {
  let entries = '';
  for (const path of paths) {
    const input = Buffer.from(dropPositions(patches.get(path) ?? ''), 'latin1');
    const id = await git.text(['hash-object', '-w', '--stdin'], { input });
    entries += `100644 ${id}\t${path}\0`;
  }
  await git.run(['read-tree', '--empty']);
  await git.run(['update-index', '-z', '--index-info'], {
    input: Buffer.from(entries, 'latin1'),
  });
  return git.text(['write-tree']);
}

/** Line numbers and hashes change with every commit to the file. A binary file has only its hashes to compare. */
function dropPositions(patch: string): string {
  const [text = '', binary] = patch.split(/(?<=\n)GIT binary patch\n/);
  if (binary !== undefined) return text;
  return text
    .replace(
      /(?<=^|\n)(diff --git|index) [^\n]*\n(--- [^\n]*\n\+\+\+ [^\n]*\n)?/g,
      '',
    )
    .replace(/(?<=^|\n)@@ [^@]* @@/g, '@@');
}
