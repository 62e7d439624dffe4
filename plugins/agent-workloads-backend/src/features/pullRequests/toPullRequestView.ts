import type { PullRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getChecksReadAt,
  getCiResult,
  getState,
  hasEnded,
  type TrackedPullRequest,
} from './tracking';

export const GITLAB_ROLE_PROBLEM =
  "GitLab isn't checking it for conflicts. Ask an administrator to give Backstage's token at least the Developer role";

/** What is known about a pull request, and what isn't. */
export function toPullRequestView(pull: TrackedPullRequest): PullRequest {
  const { url, number, openedAt, checkedAt, observed, problem } = pull;
  const state = getState(pull);
  const view = {
    url,
    number,
    state,
    openedAt,
    checkedAt,
    problem,
    ...(observed && problem && { isOutdated: true }),
    ...(pull.refreshAt && { isRefreshing: true }),
  };
  if (!observed) {
    const unread = pull.repository
      ? "It hasn't been checked yet"
      : 'It was opened before pull requests were tracked';
    return { ...view, problem: problem ?? unread };
  }
  const { endedAt = checkedAt, hasFailedChecks } = observed.value;
  if (hasEnded(state)) return { ...view, endedAt };
  return {
    ...view,
    ...(pull.isBehind && { isBehind: true }),
    ci: getCiResult(pull),
    ciCheckedAt:
      hasFailedChecks === undefined ? getChecksReadAt(pull) : checkedAt,
    problem: problem ?? describeGaps(pull),
  };
}

function describeGaps(pull: TrackedPullRequest): string | undefined {
  if (pull.observed?.value.isArchived)
    return "The repository is archived, so it can't be merged";
  const ci =
    pull.checks?.problem ??
    (getCiResult(pull) === 'unread' && "Its CI result hasn't been read yet");
  return (
    [ci, describeConflictGap(pull)].filter(Boolean).join('. ') || undefined
  );
}

function describeConflictGap({
  observed,
  staysUnchecked,
}: TrackedPullRequest): string | undefined {
  if (observed?.value.hasConflicts !== undefined) return undefined;
  if (staysUnchecked) return GITLAB_ROLE_PROBLEM;
  return observed?.value.conflictsSkipped === 'draft'
    ? "Gitea doesn't report conflicts for a draft"
    : "The Git server hasn't checked it for conflicts yet";
}
