import { chmod, copyFile, readFile } from 'node:fs/promises';
import { agentPath, type Environment, reportProgress } from '../environment';
import { readRequest, writeOutput } from '../files';
import { Git } from '../git/Git';
import { fetchBranch } from '../source/fetchBranch';
import type { Source } from '../source/source';
import { splitTreePath } from '../source/splitTreePath';
import { StepError } from '../StepError';

/** Hands on a pack, not a clone, so that no config or credential can travel with it. */
export async function checkout(environment: Environment): Promise<void> {
  const { target } = await readRequest(environment);
  const { repository } = target;
  const { GIT_TOKEN_FILE: file, GIT_TOKEN } = environment;
  const token = file ? await readFile(file, 'utf8') : GIT_TOKEN;
  const git = await Git.init({ ...environment, GIT_TOKEN: token }, repository);
  reportProgress(`Checking out ${repository}`);
  const { baseBranch, folder } = splitTreePath(
    target,
    await git.listBranches(),
  );
  const { baseCommit, pack } = await fetchBranch(git, baseBranch);
  const type = await git.text(['cat-file', '--batch-check=%(objecttype)'], {
    input: `${baseCommit}:${folder}`,
  });
  if (type !== 'tree') {
    throw new StepError(
      `${repository} has no folder "${folder}" on ${baseBranch}. Name a folder, not a file, symlink or submodule, in the component's source location in the catalog.`,
    );
  }
  const source: Source = { repository, baseBranch, baseCommit, folder };
  await writeOutput(environment, 'source.json', source);
  const output = agentPath(environment, 'out/source.pack');
  await copyFile(pack, output);
  // Git's packs are read-only, so only root could repeat this step in the same folder.
  await chmod(output, 0o644);
}
