import type { Environment } from '../environment';
import type { Git } from '../git/Git';
import { createCommit, hashMetadata } from './commit';
import { formatChecksum, hashApprovedText } from './description';
import type { Identity } from './identity';
import type { Branch, Plan, ServerState } from './planChange';
import type { FullServerState } from './readServerState';

/** Adds what `explainUnchanged` compares, because its step has neither the server's texts nor the commit settings. */
export async function addComparedFields(
  environment: Environment,
  git: Git,
  state: FullServerState,
): Promise<ServerState> {
  const read = (id: string) => git.text(['cat-file', 'commit', id]);
  const readSubject = async (id: string) => {
    const commit = await read(id);
    const [, subject] = commit.split('\n\n');
    const sample = await createCommit(git, environment, {
      tree: await git.text(['write-tree']),
      parents: [],
      message: `${subject}\n\nSample`,
    });
    return hashMetadata(commit) === hashMetadata(await read(sample))
      ? subject
      : undefined;
  };
  const branches: Branch[] = [];
  for (const branch of state.branches) {
    const subject = branch.ownCommit && (await readSubject(branch.ownCommit));
    branches.push({ ...branch, subject });
  }
  const pulls = state.pulls?.map(pull => ({
    ...pull,
    textHash: hashApprovedText(pull),
  }));
  return { branches, pulls };
}

/** Why there is nothing to approve, if the workload's own pull request already has this commit and text. */
export function explainUnchanged(
  { pull, present, isShared }: Plan,
  { keys }: Identity,
  {
    checksum,
    title,
    description,
  }: Record<'checksum' | 'title' | 'description', string>,
): string | undefined {
  // A pull request counts for another workload only after an approval of its own.
  if (!pull?.keys.includes(keys.workload)) return undefined;
  if (present?.checksum !== checksum || !present.subject) return undefined;
  const hasText =
    present.subject === title.replace(/\s+/g, ' ').trim() &&
    (!pull.textHash || pull.textHash === formatChecksum(title, description));
  return hasText || isShared
    ? `Nothing to push: the commit of ${pull.url} would not change. To run its CI again, restart it on the Git server.`
    : undefined;
}
