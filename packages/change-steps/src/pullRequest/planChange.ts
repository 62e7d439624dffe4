import { z } from 'zod';
import { StepError } from '../StepError';
import type { Identity } from './identity';

const branchSchema = z.object({
  branch: z.string(),
  tip: z.string(),
  /** The commit that we pushed. Missing if the branch has somebody else's changes. */
  ownCommit: z.string().optional(),
  /** Of our commit's tree and parent. */
  checksum: z.string().optional(),
  keys: z.array(z.string()),
});

const pullRequestSchema = z.object({
  number: z.number(),
  url: z.string(),
  state: z.enum(['open', 'closed', 'merged']),
  branch: z.string(),
  baseBranch: z.string(),
  keys: z.array(z.string()),
});

/** Our branches and pull requests for one component. `pulls` is missing for the provider `git`. */
export const serverStateSchema = z.object({
  branches: z.array(branchSchema),
  pulls: z.array(pullRequestSchema).optional(),
});

export type Branch = z.infer<typeof branchSchema>;
export type PullRequestState = z.infer<typeof pullRequestSchema>;
export type ServerState = z.infer<typeof serverStateSchema>;

export interface Plan {
  branch: string;
  /** What the branch holds now. */
  present?: Branch;
  /** The open pull request of the branch. */
  pull?: PullRequestState;
}

/** The parameters of the action that say what the gate announced. */
export interface Announcement {
  branch?: string;
  /** Its URL. */
  pullRequest?: string;
  replacesCommit?: string;
}

/** Decides where a change goes, both for the gate and for the last step. Throws if it can't go anywhere. */
export function planChange(
  change: Identity & { baseBranch: string },
  { branches, pulls }: ServerState,
): Plan {
  const open = pulls?.filter(({ state }) => state === 'open');
  const branch =
    findEarlier(change, open ?? branches)?.branch ?? change.newBranch;
  const onBranch = open?.filter(pull => pull.branch === branch) ?? [];
  const ended = pulls?.find(({ keys }) => keys.includes(change.keys.workload));
  if (ended && onBranch.length === 0) {
    throw new StepError(
      `This workload's pull request was ${ended.state}: ${ended.url}. To open another one, launch a new workload.`,
    );
  }
  const moved = onBranch.find(pull => pull.baseBranch !== change.baseBranch);
  if (moved) {
    throw new StepError(
      `Somebody has pointed ${moved.url} at ${moved.baseBranch}, but the diff is for ${change.baseBranch}. Point it back or close it, then launch the change again.`,
    );
  }
  const present = branches.find(one => one.branch === branch);
  if (present && !present.ownCommit) {
    throw new StepError(
      `Somebody else has committed to the branch ${branch}, so it was left as it is. Merge or close its pull request and delete the branch, then launch the change again.`,
    );
  }
  return { branch, present, pull: onBranch[0] };
}

function findEarlier(
  { keys, legacyKey }: Identity,
  candidates: ReadonlyArray<Pick<Branch, 'branch' | 'keys'>>,
): Pick<Branch, 'branch'> | undefined {
  return [...Object.values(keys), legacyKey].flatMap(key =>
    candidates.filter(one => one.keys.includes(key)),
  )[0];
}

export function toAnnouncement({ branch, pull, present }: Plan): Announcement {
  return {
    branch,
    ...(pull && { pullRequest: pull.url }),
    ...(present && { replacesCommit: present.ownCommit }),
  };
}

/** The title of the action. */
export function describePlan(plan: Plan, { pulls }: ServerState): string {
  if (plan.pull) return `Replace the commit of #${plan.pull.number}`;
  if (pulls) return 'Open a pull request';
  return plan.present ? 'Replace the commit of a branch' : 'Push a branch';
}

/** Throws unless the plan is what approvers saw. `isPushed`: the branch already has exactly the approved commit. */
export function assertAnnounced(
  announced: Announcement,
  plan: Plan,
  isPushed: boolean,
): void {
  // The pipelines of older environments announce nothing.
  if (announced.branch === undefined) return;
  const now = toAnnouncement(plan);
  const refuse = (cause: string) => {
    throw new StepError(
      `Nothing was pushed, because ${cause}. Run the workload again, so that the owner sees what would happen now.`,
    );
  };
  if (announced.pullRequest && announced.pullRequest !== now.pullRequest)
    refuse(`${announced.pullRequest} is no longer open`);
  if (isPushed && announced.branch === now.branch) return;
  if (plan.pull && !announced.pullRequest)
    refuse(`${plan.pull.url} was opened for this change after the gate`);
  if (
    announced.branch !== now.branch ||
    announced.replacesCommit !== now.replacesCommit
  )
    refuse(`the branch ${now.branch} has changed since the gate opened`);
}
