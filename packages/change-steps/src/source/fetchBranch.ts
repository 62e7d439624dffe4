import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Git } from '../git/Git';
import { StepError } from '../StepError';

const MIB = 1024 * 1024;
const LIMITS = { downloadMib: 250, filesMib: 1024 };

/** Fetches the branch's last commit as one pack file. Stops as soon as the download is too large. */
export async function fetchBranch(
  git: Git,
  branch: string,
  { downloadMib, filesMib } = LIMITS,
): Promise<{ baseCommit: string; pack: string }> {
  const tooLarge = new StepError(
    `The repository is too large. Without history, it can have up to ${downloadMib} MiB as a download and ${filesMib} MiB of files.`,
  );
  const folder = join(git.directory, 'objects/pack');
  const listFiles = () => readdirSync(folder).map(name => join(folder, name));
  const isTooLarge = () =>
    listFiles().some(
      file =>
        (statSync(file, { throwIfNoEntry: false })?.size ?? 0) >
        downloadMib * MIB,
    );
  const stop = new AbortController();
  const timer = setInterval(() => isTooLarge() && stop.abort(), 100);
  try {
    const fetch = ['fetch', '--quiet', '--depth=1', '--no-tags'];
    await git.run([...fetch, 'origin', `refs/heads/${branch}`], stop);
  } catch (error) {
    throw stop.signal.aborted ? tooLarge : error;
  } finally {
    clearInterval(timer);
  }
  const baseCommit = await git.text(['rev-parse', 'FETCH_HEAD']);
  const tree = await git.text(['ls-tree', '-r', '--long', baseCommit]);
  const sizes: string[] = tree.match(/\d+(?=\t)/g) ?? [];
  const total = sizes.reduce((sum, size) => sum + Number(size), 0);
  if (isTooLarge() || total > filesMib * MIB) throw tooLarge;
  const pack = listFiles().find(file => file.endsWith('.pack'));
  if (!pack) throw new StepError('The Git server sent no pack file.');
  return { baseCommit, pack };
}
