import { getState, type TrackedPullRequest } from './tracking';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
/** 200 pull requests then take 857 requests an hour, and the last minute of the promised 15 is left for the queue. */
const DEADLINE_MS = 14 * MINUTE_MS;
/** Above this many open pull requests, their states alone would use up a host's budget. */
const CROWDED_ABOVE = 200;
const CHECKS_INTERVAL_FACTOR = 3;
const MAX_CHECKS_AGE_MS = 4 * HOUR_MS;
const CLOSED_TRACKING_MS = 30 * DAY_MS;
const MAX_PRIORITY_DELAY_MS = 30_000;
const RETRY_MS = 15_000;
const MAX_RETRIES = 2;
const PRIORITIES = { retry: 1, refresh: 2 };

export interface NextPoll {
  dueAt: string;
  /** From then on, it goes before everything that is only due. */
  deadline: string;
  /** Set if it may be read out of turn. The highest goes first. */
  priority?: number;
}

export type PollSubjects = Record<'state' | 'checks', boolean>;

/** Undefined if there is nothing more to find out. */
export function planNextPoll(pull: TrackedPullRequest): NextPoll | undefined {
  const { refreshAt, pausedUntil = '' } = pull;
  const regular = planStatePoll(pull);
  const checksDueAt = getChecksDueAt(pull);
  let next = regular;
  // A refresh moves no deadline, so it can't push the other pull requests aside.
  if (refreshAt)
    next = {
      dueAt: refreshAt,
      deadline: regular?.deadline ?? addMs(refreshAt, DAY_MS),
      priority: PRIORITIES.refresh,
    };
  else if (
    regular &&
    !regular.priority &&
    checksDueAt &&
    checksDueAt < regular.dueAt
  )
    next = { ...regular, dueAt: checksDueAt };
  const postpone = (time: string) => (time < pausedUntil ? pausedUntil : time);
  return (
    next && {
      ...next,
      dueAt: postpone(next.dueAt),
      deadline: postpone(next.deadline),
    }
  );
}

/** What to read of a pull request that is due. Checks use spare requests, or share the state's turn where there are none. */
export function choosePollSubjects(
  pull: TrackedPullRequest,
  now: string,
  { openOnHost, hasPriority }: { openOnHost: number; hasPriority: boolean },
): PollSubjects {
  const next = planStatePoll(pull);
  // A refresh must not make a regular turn more expensive.
  if (pull.refreshAt && (hasPriority || !next || now < next.deadline))
    return { state: true, checks: true };
  const checksDueAt = getChecksDueAt(pull);
  if (
    next &&
    !next.priority &&
    now < next.deadline &&
    checksDueAt &&
    checksDueAt < next.dueAt
  )
    return { state: false, checks: true };
  const isOverdue =
    addMs(pull.checks?.polledAt ?? pull.reportedAt, MAX_CHECKS_AGE_MS) <= now;
  return {
    state: true,
    checks:
      (isOverdue || openOnHost > CROWDED_ABOVE) && (checksDueAt ?? now) <= now,
  };
}

/** False if reading another one first would break the promised 15 minutes. A crowded host has no such promise. */
export function canWait(
  pull: TrackedPullRequest,
  now: string,
  openOnHost: number,
): boolean {
  const deadline = planNextPoll(pull)?.deadline ?? now;
  return (
    openOnHost > CROWDED_ABOVE || now < addMs(deadline, MAX_PRIORITY_DELAY_MS)
  );
}

/** True if its CI result takes requests of its own. */
export function needsChecks({
  observed,
  problem,
}: TrackedPullRequest): boolean {
  return (
    !problem &&
    observed?.value.state === 'open' &&
    observed.value.hasFailedChecks === undefined
  );
}

function planStatePoll(pull: TrackedPullRequest): NextPoll | undefined {
  const { polledAt, reportedAt } = pull;
  if (!pull.repository || getState(pull) === 'merged') return undefined;
  if (!polledAt) return { dueAt: reportedAt, deadline: reportedAt };
  if (getState(pull) === 'closed') {
    const closedMs =
      Date.parse(polledAt) -
      Date.parse(pull.observed?.value.endedAt ?? reportedAt);
    if (closedMs >= CLOSED_TRACKING_MS) return undefined;
    const deadline = addMs(polledAt, DAY_MS);
    // People close and reopen a pull request to restart its CI.
    return {
      dueAt: closedMs < HOUR_MS ? addMs(polledAt, 5 * MINUTE_MS) : deadline,
      deadline,
    };
  }
  const interval = getInterval(pull);
  const retryMs = getRetryDelay(pull);
  return {
    dueAt: addMs(polledAt, retryMs ?? interval),
    deadline: addMs(polledAt, Math.max(interval, DEADLINE_MS)),
    priority: retryMs ? PRIORITIES.retry : undefined,
  };
}

/** Servers look for conflicts in the background, and the next push to the base branch discards the result. */
function getRetryDelay(pull: TrackedPullRequest): number | undefined {
  const { observed, problem, staysUnchecked, retries = 0 } = pull;
  if (!observed || problem || staysUnchecked) return undefined;
  const { hasConflicts, conflictsSkipped } = observed.value;
  if (hasConflicts === 'maybe' && !pull.hasConflicts) return MINUTE_MS;
  const isComputing =
    hasConflicts === undefined && conflictsSkipped !== 'draft';
  return isComputing && retries < MAX_RETRIES ? RETRY_MS : undefined;
}

function getChecksDueAt(pull: TrackedPullRequest): string | undefined {
  if (!needsChecks(pull)) return undefined;
  const interval = Math.min(
    CHECKS_INTERVAL_FACTOR * getInterval(pull),
    HOUR_MS,
  );
  return pull.checks ? addMs(pull.checks.polledAt, interval) : pull.reportedAt;
}

function getInterval({
  reportedAt,
  polledAt = reportedAt,
}: TrackedPullRequest): number {
  const ageMs = Date.parse(polledAt) - Date.parse(reportedAt);
  if (ageMs < HOUR_MS) return 2 * MINUTE_MS;
  if (ageMs < DAY_MS) return 5 * MINUTE_MS;
  return ageMs < 7 * DAY_MS ? DEADLINE_MS : HOUR_MS;
}

function addMs(time: string, ms: number): string {
  return new Date(Date.parse(time) + ms).toISOString();
}
