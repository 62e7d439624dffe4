import type { PullRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';

const REFRESH_COOLDOWN_MS = 60_000;
/** Regular polls are at least this far apart. */
const RETRY_WINDOW_MS = 120_000;

/** What a Git server says about a pull request. */
export interface Observation {
  state: 'open' | 'merged' | 'closed';
  endedAt?: string;
  head: string;
  isArchived?: boolean;
  /** Undefined while the server doesn't know. `maybe` counts once it has been said twice. */
  hasConflicts?: boolean | 'maybe';
  /** Why the server isn't looking for conflicts. */
  conflictsSkipped?: 'draft' | 'unchecked';
  /** Whether it must be updated before it can be merged. Undefined while the server doesn't know. */
  isBehind?: boolean;
  /** Undefined if that takes more requests. */
  hasFailedChecks?: boolean;
}

/** A response that a conditional request can confirm. */
export interface Cached<T> {
  etag?: string;
  /** Of the code that derived the value. */
  revision?: number;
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
  isBehind?: boolean;
  /** How many quick polls have followed the last regular one. */
  retries?: number;
  /** True if our requests don't make GitLab look for conflicts. */
  staysUnchecked?: boolean;
  /** When the refresh that a user asked for is due. */
  refreshAt?: string;
  /** When the rate limit of its App installation ends. */
  pausedUntil?: string;
  /** Of the observed head. Each result is true if a check has failed. */
  checks?: {
    polledAt: string;
    results: Cached<boolean>[];
    problem?: string;
    /** The last success before the problem. */
    readAt?: string;
  };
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
  const { head, hasConflicts, hasFailedChecks, isBehind } = observed.value;
  const before = pull.observed?.value.head === head ? pull : undefined;
  const isRetry =
    before?.polledAt &&
    Date.parse(now) - Date.parse(before.polledAt) < RETRY_WINDOW_MS;
  return {
    ...pull,
    observed,
    polledAt: now,
    checkedAt: now,
    problem: undefined,
    retries: isRetry ? (pull.retries ?? 0) + 1 : 0,
    staysUnchecked: [before?.observed, observed].every(
      one => one?.value.conflictsSkipped === 'unchecked',
    ),
    isBehind: isBehind ?? before?.isBehind,
    hasConflicts:
      hasConflicts === 'maybe'
        ? before?.observed?.value.hasConflicts === 'maybe'
        : (hasConflicts ?? before?.hasConflicts),
    checks: hasFailedChecks === undefined ? before?.checks : undefined,
  };
}

export function getCiResult({
  observed,
  checks,
}: TrackedPullRequest): NonNullable<PullRequest['ci']> {
  const reported = observed?.value.hasFailedChecks;
  if (reported ?? checks?.results.some(({ value }) => value)) return 'failing';
  return reported === false || (checks && !checks.problem)
    ? 'notFailing'
    : 'unread';
}

/** The last known state, also after a failed poll. */
export function getState(pull: TrackedPullRequest): PullRequest['state'] {
  const state = pull.observed?.value.state ?? 'unknown';
  if (state !== 'open') return state;
  if (pull.hasConflicts) return 'conflicting';
  return getCiResult(pull) === 'failing' ? 'failing' : 'open';
}

export const hasEnded = (state: PullRequest['state'] | undefined): boolean =>
  state === 'merged' || state === 'closed';

/** Undefined if a refresh would find nothing new, or one is already waiting. */
export function withRefresh(
  pull: TrackedPullRequest,
  now: Date,
): TrackedPullRequest | undefined {
  if (!pull.repository || pull.refreshAt || getState(pull) === 'merged')
    return undefined;
  const earliest = pull.polledAt
    ? Date.parse(pull.polledAt) + REFRESH_COOLDOWN_MS
    : 0;
  return {
    ...pull,
    refreshAt: new Date(Math.max(earliest, now.getTime())).toISOString(),
  };
}

/** When all checks were last read. */
export function getChecksReadAt({
  checks,
}: TrackedPullRequest): string | undefined {
  return checks?.problem ? checks.readAt : checks?.polledAt;
}
