import { z } from 'zod';
import { StepError } from '../StepError';
import { type Identity, SHARED_KEY, USUAL_BASE_BRANCHES } from './identity';

const branchSchema = z.object({
  branch: z.string(),
  tip: z.string(),
  /** The commit that we pushed. Missing if the branch has somebody else's changes. */
  ownCommit: z.string().optional(),
  /** Of our commit's tree and parent. */
  checksum: z.string().optional(),
  patchSha256: z.string().optional(),
  /** Its name at the time of our commit. */
  baseBranch: z.string().optional(),
  /** Of our commit. Missing if the environment's author, sign-off or signing has changed since. */
  subject: z.string().optional(),
  keys: z.array(z.string()),
});

const pullRequestSchema = z.object({
  number: z.number(),
  url: z.string(),
  state: z.enum(['open', 'closed', 'merged']),
  branch: z.string(),
  baseBranch: z.string(),
  /** Of the approved title and description. Missing if a person has edited them. */
  textHash: z.string().optional(),
  keys: z.array(z.string()),
});

/** Our branches and pull requests for one component and its folder. `pulls` is missing for the provider `git`. */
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
  /** The branch has this diff, but so far only for other components. */
  isJoining: boolean;
  /** The branch has this diff for other components too. */
  isShared: boolean;
}

type Change = Identity & { baseBranch: string; patchSha256: string };

/** The parameters of the action that say what the gate announced. */
export interface Announcement {
  branch?: string;
  /** Its URL. */
  pullRequest?: string;
  replacesCommit?: string;
}

/** Decides where a change goes, both for the gate and for the last step. Throws if it can't go anywhere. */
export function planChange(
  change: Change,
  { branches, pulls }: ServerState,
): Plan {
  const open = pulls?.filter(({ state }) => state === 'open');
  // The server points pull requests at the new name of a renamed base branch.
  const onBase = pulls?.filter(pull => pull.baseBranch === change.baseBranch);
  const openOnBase = onBase?.filter(({ state }) => state === 'open');
  const formerKeys = [
    ...new Set(branches.flatMap(one => one.baseBranch ?? [])),
    ...USUAL_BASE_BRANCHES,
  ].map(change.getFormerKeys);
  const earlier =
    findByKeys(
      [...Object.values(change.keys), change.legacyKey],
      open ?? branches,
    ) ?? findByKeys(formerKeys.flatMap(Object.values), openOnBase);
  const branch = earlier?.branch ?? chooseBranch(change, branches, openOnBase);
  const onBranch = open?.filter(pull => pull.branch === branch) ?? [];
  const ended =
    findByKeys([change.keys.workload], pulls) ??
    findByKeys(
      formerKeys.map(keys => keys.workload),
      onBase,
    );
  if (ended && onBranch.length === 0) {
    throw new StepError(
      `This run's pull request was ${ended.state}: ${ended.url}. To open another one, launch a new run.`,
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
  const [pull] = onBranch;
  const { keys = [] } = pull ?? present ?? {};
  const hasDiff = present?.patchSha256 === change.patchSha256;
  const isJoining = hasDiff && !earlier && !keys.includes(change.keys.patch);
  const isShared =
    isJoining ||
    (hasDiff && keys.includes(SHARED_KEY) && keys.includes(change.diffKey));
  return { branch, present, pull, isJoining, isShared };
}

function findByKeys<T extends ReadonlyArray<{ keys: string[] }>>(
  keys: readonly string[],
  candidates: T | undefined,
): T[number] | undefined {
  return keys.flatMap(
    key => candidates?.filter(one => one.keys.includes(key)) ?? [],
  )[0];
}

/** The branch that has this diff for another component, or else a new one. */
function chooseBranch(
  { newBranch, patchSha256, baseBranch, keys, componentKey }: Change,
  branches: readonly Branch[],
  open: readonly PullRequestState[] | undefined,
): string {
  const isOpen = (one: Branch) =>
    open?.some(pull => pull.branch === one.branch) ??
    one.baseBranch === baseBranch;
  const same = branches.find(
    one => one.patchSha256 === patchSha256 && isOpen(one),
  );
  if (same) return same.branch;
  // A branch keeps its name when another component corrects its diff.
  const isTaken = branches.some(
    one =>
      one.branch === newBranch &&
      one.patchSha256 !== patchSha256 &&
      (isOpen(one) || !one.keys.includes(keys.patch)),
  );
  return isTaken ? `${newBranch}-${componentKey.slice(0, 6)}` : newBranch;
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
  if (plan.pull && plan.isJoining)
    return `Share #${plan.pull.number}, which has the same diff`;
  if (plan.pull?.keys.includes(SHARED_KEY))
    return `Replace the commit of #${plan.pull.number}, which another component shares`;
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
  // A pipeline without the step `inspect` announces nothing.
  if (announced.branch === undefined) return;
  const now = toAnnouncement(plan);
  const refuse = (cause: string) => {
    throw new StepError(
      `Nothing was pushed, because ${cause}. Repeat the run, so that the owner sees what would happen now.`,
    );
  };
  if (announced.pullRequest && announced.pullRequest !== now.pullRequest)
    refuse(`${announced.pullRequest} is no longer open for this change`);
  // Another component's owner approved the same diff first.
  if (plan.isJoining) return;
  if (isPushed && announced.branch === now.branch) return;
  if (plan.pull && !announced.pullRequest)
    refuse(`${plan.pull.url} was opened for this change after the gate`);
  if (
    announced.branch !== now.branch ||
    announced.replacesCommit !== now.replacesCommit
  )
    refuse(`the branch ${now.branch} has changed since the gate opened`);
}
