import { hasEnded } from '../pullRequests';
import type { TargetProgress } from './BatchReader';
import { isUnfinished } from './getRunState';

const RUNNABLE = ['NotLaunched', 'Refused', 'Failed', 'Expired', 'Stopped'];

/** Why the batch starts no run for a target. Undefined if it can. */
export function findRunRefusal({
  state,
  target,
  tracked,
  unapproved,
}: TargetProgress): string | undefined {
  const pullRequest = tracked?.pullRequest.state;
  if (isUnfinished(state)) return "it hasn't finished";
  if (hasEnded(pullRequest)) return `its pull request was ${pullRequest}`;
  // The old command would replace the corrected commit.
  if (target.continuedIn) return 'it continues in a newer batch';
  if (state === 'Rejected') return 'it was rejected';
  const isStuck =
    unapproved ||
    pullRequest === 'conflicting' ||
    pullRequest === 'failing' ||
    tracked?.pullRequest.isBehind;
  return RUNNABLE.includes(state) || isStuck ? undefined : "it hasn't failed";
}
