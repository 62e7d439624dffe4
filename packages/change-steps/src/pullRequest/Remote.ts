import { type Git, GitError } from '../git/Git';
import { StepError } from '../StepError';
import type { ApprovedChange } from './ApprovedChange';
import { Conflict } from './ForgeApi';
import { formatKeys, hash } from './identity';

const DEPTHS = [1, 50, 2000];
const BASE = 'refs/base';
const APPLY = ['apply', '--cached', '--whitespace=nowarn'];

const PUSH_REFUSALS: [RegExp, string][] = [
  [
    /refusing to allow .* workflow/,
    'the change touches a GitHub Actions workflow. Give the token the workflow scope, or the Workflows permission',
  ],
  [
    /protected branch|GH006|creations being restricted|branch name/i,
    "a rule protects this branch name. Allow the token's user to push and force-push to agent-workloads/*",
  ],
  [/\[remote rejected\]/, 'the server refused the commit'],
];

export interface Branch {
  branch: string;
  commit: string;
  /** The raw commit, with its message. */
  description: string;
}

/** Covers the tree and the parents, so it no longer fits after an amend or a rebase. */
const formatChecksum = (tree: string, parents: string[]): string =>
  `Agent-Workloads-Checksum: ${hash(tree, parents)}`;

function isOurCommit(raw: string): boolean {
  const headers = raw.slice(0, raw.indexOf('\n\n'));
  const [tree, ...parents] = headers.match(/(?<=^(tree|parent) )\w+$/gm) ?? [
    '',
  ];
  return (
    /^committer Agent Workloads </m.test(headers) &&
    raw.endsWith(formatChecksum(tree, parents))
  );
}

/** Builds and pushes the commit of a change. It has no work tree, so nothing from the repository can run. */
export class Remote {
  constructor(
    private readonly git: Git,
    private readonly change: ApprovedChange,
  ) {}

  /** The base commit must still be on its branch. Otherwise the pull request would bring back removed commits. */
  async fetchBase(): Promise<void> {
    const { baseBranch, baseCommit } = this.change;
    for (const depth of DEPTHS) {
      await this.fetch(depth, `refs/heads/${baseBranch}:${BASE}`).catch(
        error => {
          if (!/couldn't find remote ref/.test(error.stderr)) throw error;
          throw new StepError(
            `The branch ${baseBranch} no longer exists. Run the workload again to get a new diff.`,
          );
        },
      );
      if ((await this.git.text(['rev-list', BASE])).includes(baseCommit))
        return;
    }
    throw new StepError(
      `The diff was approved for commit ${baseCommit}, which is gone from ${baseBranch}: the branch was force-pushed, or has moved on by over ${DEPTHS.at(
        -1,
      )} commits. Run the workload again to get a new diff.`,
    );
  }

  async isInBaseBranch(): Promise<boolean> {
    await this.git.run(['read-tree', BASE]);
    const args = [...APPLY, '--reverse', '--check'];
    return this.git.run(args, { input: this.change.patch }).then(
      () => true,
      () => false,
    );
  }

  async fetchBranches(): Promise<Branch[]> {
    const pattern = `refs/heads/${this.change.branchPrefix}*`;
    const lines = await this.git.text([
      'ls-remote',
      '--heads',
      'origin',
      pattern,
    ]);
    const branches: Branch[] = [];
    for (const [, branch = ''] of lines.matchAll(/\trefs\/heads\/(.+)/g)) {
      await this.fetch(1, `refs/heads/${branch}`);
      const commit = await this.git.text(['rev-parse', 'FETCH_HEAD']);
      const description = await this.git.text(['cat-file', 'commit', commit]);
      branches.push({ branch, commit, description });
    }
    return branches;
  }

  /** Makes `branch` the base commit plus the patch. `present` is what it holds now. */
  async push(branch: string, present?: Branch): Promise<void> {
    const { baseCommit, patch, title, approval } = this.change;
    if (present && !isOurCommit(present.description)) {
      throw new StepError(
        `Somebody else has committed to the branch ${branch}, so it was left as it is. Merge or close its pull request and delete the branch, then launch the change again.`,
      );
    }
    await this.git.run(['read-tree', baseCommit]);
    await this.git.run(APPLY, { input: patch });
    const tree = await this.git.text(['write-tree']);
    const checksum = formatChecksum(tree, [baseCommit]);
    // Another push would run CI again, and dismiss reviews.
    if (present?.description.endsWith(checksum)) return;
    const keys = formatKeys(this.change, present?.description);
    const commit = await this.git.text(
      ['commit-tree', tree, '-p', baseCommit],
      {
        input: `${title}\n\n${approval}\n\n${keys}\n${checksum}\n`,
      },
    );
    const ref = `refs/heads/${branch}`;
    const lease = `--force-with-lease=${ref}:${present?.commit ?? ''}`;
    try {
      await this.git.run(['push', lease, 'origin', `${commit}:${ref}`]);
    } catch (error) {
      if (!(error instanceof GitError)) throw error;
      const output = `Git reported: ${error.stderr.trim().slice(0, 600)}`;
      if (/'refs\/heads\/agent-workloads' exists/.test(error.stderr)) {
        throw new StepError(
          `Can't push ${branch}, because the repository has a branch named agent-workloads. Rename that branch, then run the workload again.`,
        );
      }
      if (
        /stale info|cannot lock ref|failed to update ref|already exists/.test(
          error.stderr,
        )
      ) {
        throw new Conflict(
          `The branch ${branch} changed during the push. Run the workload again. ${output}`,
        );
      }
      const cause = PUSH_REFUSALS.find(([sign]) => sign.test(error.stderr));
      throw cause
        ? new StepError(`Can't push ${branch}: ${cause[1]}. ${output}`)
        : error;
    }
  }

  private async fetch(depth: number, refspec: string): Promise<void> {
    await this.git.run([
      'fetch',
      '--quiet',
      '--no-tags',
      `--depth=${depth}`,
      'origin',
      `+${refspec}`,
    ]);
  }
}
