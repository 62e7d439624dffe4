import { sha256Hex } from '../digest';
import { HOUR_MS } from '../time';

const KEPT_RUNS = 30;

/** How a job's runs have ended. Its times have the API server's format, so they compare as text. */
export interface JobResults {
  succeededAt?: string;
  /** When the last success ended that was rebuilt after a restore. Nobody is told of a recovery for it. */
  rebuiltSuccessAt?: string;
  /** The latest scheduled time that has a result. The job's state follows that. */
  latestTime?: string;
  /** The failed steps of the success at `succeededAt`. */
  failedSteps?: { text: string; run?: string };
  /** The longest of its last successes, without and with their waits, and how many those are. */
  longest?: { seconds: number; elapsedSeconds: number; of: number };
  failure?: JobFailure;
  /** When any of its runs last ended. */
  endedAt?: string;
  /** The same for the runs that Argo started at their scheduled time. */
  scheduledEndedAt?: string;
  /** When a run last ended that neither succeeded nor counts as a failure. */
  otherAt?: string;
  /** All failures for the owner to hear of, since the job has a record. */
  failureCount: number;
  /** What that count was after the last failure that followed a success. */
  firstFailure?: number;
  /** The last failure of which a run's requester got a notification of their own. */
  reported?: { to: string; at: string };
  /** A release up to 0.7.0 has dealt with the failures until then. */
  countedUntil?: string;
}

export interface JobFailure {
  at: string;
  startedAt?: string;
  /** It has no values. */
  reason?: string;
  /** The name of the workload. */
  run?: string;
  subject?: string;
  /** True if it was repaired or dismissed, or a later time has succeeded. */
  isResolved?: boolean;
  /** True if the run hasn't ended, but has been blocked for too long. */
  isBlocked?: boolean;
  /** True if the run ended before its namespace showed all runs, or was rebuilt after a restore. Nobody is notified of that. */
  isImported?: boolean;
}

/** The latest successes and failures, so that none counts twice when the notifier sees it again. */
export type RecentRuns = Partial<
  Record<
    'successes' | 'failures',
    Array<{ id: string; at: string; seconds?: number; elapsedSeconds?: number }>
  >
>;

export interface JobMemory {
  results: JobResults;
  recent: RecentRuns;
}

export type RunOutcome =
  | {
      outcome: 'success';
      at: string;
      startedAt: string;
      seconds: number;
      failedSteps?: string;
      isRebuilt?: boolean;
    }
  | ({ outcome: 'failure'; reportedTo?: string } & JobFailure)
  | { outcome: 'other'; at: string };

export type RunEnd = RunOutcome & {
  /** Identifies the attempt. */
  id: string;
  /** The name of the workload. */
  run?: string;
  subject?: string;
  /** True if the job has a schedule, so that its subjects are times. */
  isScheduled?: boolean;
  isByArgo?: boolean;
};

/** Within the same second, a failure wins. */
export function isFailing({ failure, succeededAt = '' }: JobResults): boolean {
  return (
    failure !== undefined && !failure.isResolved && failure.at >= succeededAt
  );
}

/** Adds the end of a run. Ends can arrive in any order, and more than once. */
export function addRunEnd(before: JobMemory, end: RunEnd): JobMemory {
  const { results, recent } = addMeasurements(before, end);
  if (!decidesState(before.results, end)) return { results, recent };
  if (end.isScheduled && end.subject && end.subject !== results.latestTime) {
    results.latestTime = end.subject;
    // An earlier time's run may have ended later.
    if (end.outcome === 'success') {
      delete results.otherAt;
      results.failure &&= { ...results.failure, isResolved: true };
    }
    if ((results.succeededAt ?? '') >= end.at) delete results.succeededAt;
  }
  if (end.outcome === 'failure') return addFailure({ results, recent }, end);
  if (end.outcome === 'other') results.otherAt = later(results.otherAt, end.at);
  // The late success of an older run says nothing about a newer one's failure.
  else if (
    end.at >= (results.succeededAt ?? '') &&
    (!isFailing(results) || end.startedAt >= (results.failure?.startedAt ?? ''))
  ) {
    const { at, run, failedSteps: text } = end;
    results.succeededAt = at;
    results.failedSteps = text ? { text, run } : undefined;
  }
  return { results, recent };
}

/** Accounts for the times or runs that somebody has dismissed. Their work wasn't done, so they make no job healthy. */
export function addDismissal(
  results: JobResults,
  { times, runs, at }: { times: string[]; runs: string[]; at: string },
): JobResults {
  const { failure, latestTime = '' } = results;
  const latest = times.reduce(later, '');
  const isAboutFailure =
    times.includes(failure?.subject ?? '') || runs.includes(failure?.run ?? '');
  const isLatest = latest !== '' && latest >= latestTime;
  return {
    ...results,
    ...(failure &&
      isAboutFailure && { failure: { ...failure, isResolved: true } }),
    ...(isLatest && { latestTime: latest }),
    ...((isLatest || (isAboutFailure && isFailing(results))) && {
      otherAt: at,
    }),
  };
}

/** What holds whatever the run was for: when it ended, how long it took, and that it repairs its own subject. */
function addMeasurements(before: JobMemory, end: RunEnd): JobMemory {
  const { recent } = before;
  const results = { ...before.results };
  if (!(end.outcome === 'failure' && end.isBlocked)) {
    results.endedAt = later(results.endedAt, end.at);
    if (end.isByArgo)
      results.scheduledEndedAt = later(results.scheduledEndedAt, end.at);
  }
  if (end.outcome !== 'success') return { results, recent };
  const { at, startedAt, seconds, subject, run } = end;
  const elapsedSeconds = (Date.parse(at) - Date.parse(startedAt)) / 1000;
  const successes = keep(recent.successes, {
    ...toEntry(end),
    seconds,
    elapsedSeconds,
  });
  results.longest = {
    seconds: Math.max(...successes.map(each => each.seconds ?? 0)),
    elapsedSeconds: Math.max(
      ...successes.map(each => each.elapsedSeconds ?? 0),
    ),
    of: successes.length,
  };
  if (end.isRebuilt)
    results.rebuiltSuccessAt = later(results.rebuiltSuccessAt, at);
  const { failure } = results;
  if (
    subject &&
    failure?.subject === subject &&
    (at > failure.at || (at === failure.at && run === failure.run))
  )
    results.failure = { ...failure, isResolved: true };
  return { results, recent: { ...recent, successes } };
}

/** A scheduled job follows its latest time. Until it has one, other runs are all that is known of it. */
function decidesState(results: JobResults, end: RunEnd): boolean {
  const { latestTime, failure } = results;
  if (!end.isScheduled) return true;
  if (latestTime) return (end.subject ?? '') >= latestTime;
  // A failure without a time may still have been a later time's.
  const isOlder =
    isFailing(results) &&
    Date.parse(end.subject ?? '') + HOUR_MS <
      Date.parse(failure?.startedAt ?? '');
  return !isOlder;
}

function addFailure(
  { results: before, recent }: JobMemory,
  end: RunEnd & { outcome: 'failure' },
): JobMemory {
  const results = { ...before };
  const { at, startedAt, reason, run, subject, isBlocked, isImported } = end;
  const entry = toEntry(end);
  const failures = keep(recent.failures, entry);
  const isNew =
    failures.includes(entry) &&
    !isImported &&
    at > (results.countedUntil ?? '');
  if (isNew && end.reportedTo) results.reported = { to: end.reportedTo, at };
  else if (isNew) {
    results.failureCount += 1;
    if (!isFailing(results) || results.failure?.isImported)
      results.firstFailure = results.failureCount;
  }
  const { at: latest = '', subject: earlier = '' } = results.failure ?? {};
  const isLaterTime = end.isScheduled && earlier && (subject ?? '') > earlier;
  // Otherwise, two failures of the same second would keep replacing each other.
  if (isLaterTime || at > latest || (at === latest && failures.includes(entry)))
    results.failure = {
      at,
      startedAt,
      reason,
      run,
      subject,
      isBlocked,
      isImported,
    };
  return { results, recent: { ...recent, failures } };
}

function toEntry({ id, at }: RunEnd): { id: string; at: string } {
  return { id: sha256Hex(id).slice(0, 8), at };
}

function keep<Entry extends { id: string; at: string }>(
  entries: Entry[] = [],
  entry: Entry,
): Entry[] {
  if (entries.some(({ id }) => id === entry.id)) return entries;
  return [...entries, entry]
    .sort((a, b) => (b.at + b.id).localeCompare(a.at + a.id))
    .slice(0, KEPT_RUNS);
}

function later(time = '', other: string): string {
  return time > other ? time : other;
}
