import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Environment } from '../environment';
import type { Git, GitError } from '../git/Git';
import { nameUser } from '../nameUser';
import { StepError } from '../StepError';
import { formatKeys, hash } from './identity';

/** commitlint's limit for the lines of a body or footer. */
const LINE = /\S.{0,99}(?= |$)|\S{100}/gu;

export const toChecksum = (tree: string, parents: string[]): string =>
  hash(tree, parents);

export const readTrailer = (
  commit: string,
  name: 'Checksum' | 'Diff' | 'Base' | 'Branch' | 'Patch',
): string | undefined =>
  commit
    .match(new RegExp(`(?<=^Agent-Workloads-${name}: )\\S+$`, 'gm'))
    ?.at(-1);

/** Covers the changed lines and their neighbors, but no line numbers, so it stays the same after a clean merge or rebase. */
export async function hashDiff(
  git: Git,
  from: string,
  to: string,
): Promise<string> {
  const args = ['diff-tree', '-r', '--find-renames', '--binary', '--unified=1'];
  const diff = (await git.run([...args, from, to])).toString('latin1');
  return hash(
    diff.split('\n').filter(line => !/^(index|@@|similarity) /.test(line)),
  );
}

/** What a company's rules check in a commit: its subject, author and sign-off, and whether it is signed. */
export function hashMetadata(commit: string): string {
  const [headers = '', subject] = commit.split('\n\n');
  return hash(
    subject,
    headers.match(/^(author .*>|gpgsig)/gm),
    commit.match(/^Signed-off-by: .*/gm),
  );
}

export function formatMessage(parts: {
  title: string;
  approval: string;
  keys: string[];
  baseBranch: string;
  baseCommit: string;
  patchSha256: string;
  diffHash: string;
  checksum: string;
}): string {
  return [
    parts.title,
    '',
    ...(parts.approval.match(LINE) ?? []),
    '',
    formatKeys(parts.keys),
    `Agent-Workloads-Branch: ${parts.baseBranch}`.slice(0, 100),
    `Agent-Workloads-Patch: ${parts.patchSha256}`,
    `Agent-Workloads-Base: ${parts.baseCommit}`,
    `Agent-Workloads-Diff: ${parts.diffHash}`,
    `Agent-Workloads-Checksum: ${parts.checksum}`,
  ].join('\n');
}

/** Commits with the environment's author, sign-off and signing key. */
export async function createCommit(
  git: Git,
  environment: Environment,
  {
    tree,
    parents,
    message,
  }: { tree: string; parents: string[]; message: string },
): Promise<string> {
  const name = environment.COMMIT_AUTHOR_NAME || 'Agent Workloads';
  const email =
    environment.COMMIT_AUTHOR_EMAIL || 'agent-workloads@noreply.invalid';
  const signOff =
    environment.COMMIT_SIGN_OFF === 'true'
      ? `Signed-off-by: ${name} <${email}>\n`
      : '';
  const key = environment.COMMIT_SIGNING_KEY?.replaceAll('\r', '').trim();
  const keyFile = join(git.directory, 'signing-key');
  if (key) await writeFile(keyFile, `${key}\n`, { mode: 0o600 });
  const args = [
    '-c',
    `user.name=${name}`,
    '-c',
    `user.email=${email}`,
    '-c',
    'gpg.format=ssh',
    'commit-tree',
    tree,
    ...parents.flatMap(parent => ['-p', parent]),
    ...(key ? [`-S${keyFile}`] : []),
  ];
  // Otherwise ssh-keygen could ask for a passphrase on a terminal.
  const env = {
    SSH_ASKPASS: 'false',
    SSH_ASKPASS_REQUIRE: 'force',
    ...(await nameUser(git.directory)),
  };
  return git
    .text(args, { input: `${message}\n${signOff}`, env })
    .catch((error: GitError) => {
      if (!key) throw error;
      throw new StepError(
        `Can't sign the commit. The Secret agent-workloads-git-signing must have an OpenSSH private key without a passphrase. ${error.message}`,
      );
    });
}
