import type {
  BatchTarget,
  PullRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Tone } from '../shared/theme/tone';

/** The states of runs and, in lower case, of pull requests. What needs attention comes first. */
export const TARGET_TONES = {
  WaitingForYou: 'waiting',
  Failed: 'failed',
  CheckFailed: 'failed',
  Refused: 'blocked',
  conflicting: 'blocked',
  failing: 'failed',
  behind: 'blocked',
  Expired: 'expired',
  Stopped: 'stopped',
  Unknown: 'blocked',
  unknown: 'blocked',
  ciUnread: 'blocked',
  Waiting: 'waiting',
  Running: 'running',
  open: 'waiting',
  Queued: 'idle',
  Continued: 'skipped',
  Done: 'ok',
  merged: 'ok',
  closed: 'rejected',
  Rejected: 'rejected',
  NothingToChange: 'skipped',
  NotLaunched: 'skipped',
} satisfies Record<string, Tone>;

export type TargetState = keyof typeof TARGET_TONES;
export const TARGET_STATES = Object.keys(TARGET_TONES) as TargetState[];

export const isInProgress = ({ state }: BatchTarget): boolean =>
  ['Queued', 'Running', 'Waiting'].includes(state);

const hasEnded = ({ pullRequest }: BatchTarget): boolean =>
  pullRequest?.state === 'merged' || pullRequest?.state === 'closed';

/** True if it was merged or declined, or a newer batch has taken it over. */
export const isSettled = (target: BatchTarget): boolean =>
  hasEnded(target) ||
  target.state === 'Rejected' ||
  Boolean(target.continuedIn);

export function getRunState(target: BatchTarget): TargetState {
  const { state } = target;
  if (state === 'Waiting' && target.canDecide) return 'WaitingForYou';
  if (target.continuedIn && !isInProgress(target)) return 'Continued';
  // A newer backend can have more states.
  return state in TARGET_TONES ? state : 'Unknown';
}

/** The API's `open` also covers pull requests that aren't known to be ready. */
export function getPullRequestState({
  state,
  isBehind,
  ci,
}: PullRequest): TargetState {
  if (state !== 'open') return state in TARGET_TONES ? state : 'unknown';
  if (isBehind) return 'behind';
  return ci === 'unread' ? 'ciUnread' : 'open';
}

/** The filters that find a target, in the order of the page. Beside a pull request, only a run that needs attention counts. */
export function listStates(target: BatchTarget): TargetState[] {
  const { pullRequest, failedCheck } = target;
  const run = getRunState(target);
  const isOver = hasEnded(target) && !isInProgress(target);
  const isQuiet =
    pullRequest && ['Done', 'NothingToChange', 'Continued'].includes(run);
  const states = [
    pullRequest && getPullRequestState(pullRequest),
    pullRequest?.ci === 'unread' && 'ciUnread',
    pullRequest?.ci === 'failing' && 'failing',
    !isOver && !isQuiet && run,
    !isOver && run !== 'Continued' && failedCheck && 'CheckFailed',
  ];
  return TARGET_STATES.filter(state => states.includes(state));
}

export type TargetFilter = { state?: string; owner?: string };
/** Owners by the ref of their component. */
export type Owners = Readonly<Record<string, string | undefined>>;

export function filterTargets(
  targets: readonly BatchTarget[],
  { state, owner }: TargetFilter,
  owners: Owners,
): BatchTarget[] {
  const getRank = (target: BatchTarget) =>
    TARGET_STATES.indexOf(listStates(target)[0] ?? 'Unknown');
  return targets
    .filter(target => !owner || owners[target.entityRef] === owner)
    .filter(target => !state || listStates(target).some(one => one === state))
    .sort((a, b) => getRank(a) - getRank(b));
}

/** The owners who still have to approve or merge, those with the most first. */
export function countWaitingOwners(
  targets: readonly BatchTarget[],
  owners: Owners,
): Array<[owner: string, count: number]> {
  const counts = new Map<string, number>();
  for (const { entityRef, state, pullRequest } of targets) {
    const owner = owners[entityRef];
    if (owner && (state === 'Waiting' || pullRequest?.state === 'open'))
      counts.set(owner, (counts.get(owner) ?? 0) + 1);
  }
  return [...counts].sort((a, b) => b[1] - a[1]);
}
