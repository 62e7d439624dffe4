import type { PullRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';

const MINUTE_MS = 60_000;
/** 200 pull requests then take 857 requests an hour, and the last minute of the promised 15 is left for the queue. */
const MAX_INTERVAL_MS = 14 * MINUTE_MS;
const CHECKS_INTERVAL_FACTOR = 3;

/** What a Git server says about a pull request. */
export interface Observation {
  state: 'open' | 'merged' | 'closed';
  endedAt?: string;
  head: string;
  isArchived?: boolean;
  /** Undefined while the server doesn't know. `maybe` counts once it has been said twice. */
  hasConflicts?: boolean | 'maybe';
  /** Undefined if that takes more requests. */
  hasFailedChecks?: boolean;
}

/** A response that a conditional request can confirm. */
export interface Cached<T> {
  etag?: string;
  value: T;
}

export interface TrackedPullRequest {
  url: string;
  number: number;
  /** As it was sealed at the start of the run. Earlier versions didn't archive it. */
  repository?: string;
  openedAt: string;
  /** When a run last opened or updated it. */
  reportedAt: string;
  /** The last try, whether it succeeded or not. */
  polledAt?: string;
  checkedAt?: string;
  problem?: string;
  observed?: Cached<Observation>;
  hasConflicts?: boolean;
  /** Of the observed head. Each result is true if a check has failed. */
  checks?: { polledAt: string; results: Cached<boolean>[]; problem?: string };
}

/** Takes only the number from a step's link, and only if the link is about the run's repository. */
export function parseReportedUrl(
  reported: string,
  repository: string | undefined,
): Pick<TrackedPullRequest, 'url' | 'number' | 'repository'> | undefined {
  const [, base, kind, number] =
    /^(.+?)\/(pulls?|(?:-\/)?merge_requests)\/([1-9]\d{0,8})$/.exec(reported) ??
    [];
  // A server's links can have another host name than the catalog uses.
  const getPath = (url: string) => URL.parse(url)?.pathname.toLowerCase();
  if (!base || !getPath(base) || getPath(base) !== getPath(repository ?? base))
    return undefined;
  const url = `${repository ?? base}/${kind}/${number}`;
  return { url, number: Number(number), repository };
}

/** A run has pushed to a known pull request, so only a merge still holds. */
export function withReport(
  known: TrackedPullRequest,
  reported: TrackedPullRequest,
): TrackedPullRequest {
  return getState(known) === 'merged' || reported.reportedAt <= known.reportedAt
    ? known
    : { ...reported, openedAt: known.openedAt };
}

export function withObservation(
  pull: TrackedPullRequest,
  observed: Cached<Observation>,
  now: string,
): TrackedPullRequest {
  const { head, hasConflicts, hasFailedChecks } = observed.value;
  const before = pull.observed?.value.head === head ? pull : undefined;
  return {
    ...pull,
    observed,
    polledAt: now,
    checkedAt: now,
    problem: undefined,
    hasConflicts:
      hasConflicts === 'maybe'
        ? before?.observed?.value.hasConflicts === 'maybe'
        : hasConflicts ?? before?.hasConflicts,
    checks: hasFailedChecks === undefined ? before?.checks : undefined,
  };
}

export function getState(pull: TrackedPullRequest): PullRequest['state'] {
  if (!pull.observed || pull.problem) return 'unknown';
  const { state, hasFailedChecks } = pull.observed.value;
  if (state !== 'open') return state;
  if (pull.hasConflicts) return 'conflicting';
  return hasFailedChecks ?? pull.checks?.results.some(({ value }) => value)
    ? 'failing'
    : 'open';
}

export const hasEnded = (state: PullRequest['state'] | undefined): boolean =>
  state === 'merged' || state === 'closed';

export interface NextPoll {
  subject: 'pullRequest' | 'checks';
  dueAt: string;
  /** From then on, reading the pull request itself goes before everything that is only due. */
  deadline: string;
}

/** Undefined if there is nothing more to find out. */
export function planNextPoll(pull: TrackedPullRequest): NextPoll | undefined {
  const { polledAt, reportedAt, checks, observed } = pull;
  const state = getState(pull);
  if (!pull.repository || hasEnded(state)) return undefined;
  if (!polledAt)
    return { subject: 'pullRequest', dueAt: reportedAt, deadline: reportedAt };
  const interval = getInterval(Date.parse(polledAt) - Date.parse(reportedAt));
  const deadline = addMs(polledAt, MAX_INTERVAL_MS);
  const isUnconfirmed =
    !pull.problem &&
    observed?.value.hasConflicts === 'maybe' &&
    !pull.hasConflicts;
  const dueAt = addMs(polledAt, isUnconfirmed ? MINUTE_MS : interval);
  const needsChecks =
    (state === 'open' || state === 'failing') &&
    observed?.value.hasFailedChecks === undefined;
  const checksDueAt = checks
    ? addMs(checks.polledAt, CHECKS_INTERVAL_FACTOR * interval)
    : reportedAt;
  return needsChecks && checksDueAt < dueAt
    ? { subject: 'checks', dueAt: checksDueAt, deadline }
    : { subject: 'pullRequest', dueAt, deadline };
}

function getInterval(ageMs: number): number {
  if (ageMs < 60 * MINUTE_MS) return 2 * MINUTE_MS;
  return ageMs < 24 * 60 * MINUTE_MS ? 5 * MINUTE_MS : MAX_INTERVAL_MS;
}

function addMs(time: string, ms: number): string {
  return new Date(Date.parse(time) + ms).toISOString();
}

export function toPullRequestView(pull: TrackedPullRequest): PullRequest {
  const { url, number, openedAt, checkedAt, observed } = pull;
  const state = getState(pull);
  const view = { url, number, state, openedAt, checkedAt };
  if (hasEnded(state))
    return { ...view, endedAt: observed?.value.endedAt ?? checkedAt };
  if (observed?.value.isArchived && !pull.problem)
    return {
      ...view,
      problem: "The repository is archived, so it can't be merged",
    };
  const unread = pull.repository
    ? "It hasn't been checked yet"
    : 'It was opened before pull requests were tracked';
  return {
    ...view,
    problem: pull.problem ?? (observed ? pull.checks?.problem : unread),
  };
}
