import { hasEnded } from '../pullRequests';
import type { TargetProgress } from './BatchReader';

/** Explains a pull request that has another diff than the target's run suggests. */
export function describeDiffMismatch({
  state,
  target,
  run,
  tracked,
  unapproved,
}: TargetProgress): string | undefined {
  if (unapproved)
    return `Pull request ${unapproved.pullRequest.number} doesn't count for this component, because it now has a diff that was approved only for another one`;
  if (state !== 'NothingToChange' || target.continuedIn || !tracked)
    return undefined;
  const { uid, pullRequest } = tracked;
  return uid === run?.uid || hasEnded(pullRequest.state)
    ? undefined
    : `Pull request ${pullRequest.number} still has the earlier diff. Close it, unless you still want that change`;
}
