import { findStartProblem } from './findStartProblem';
import { findStuckRun } from './findStuckRun';
import { toRunSubject, type Job, type JobHealth } from './Job';
import { isFailing } from './jobResults';
import { keepsTimes } from './ownTimes';

export const MALFORMED_JOB =
  "Backstage can't read this job or one of its runs. Check them with argo lint, and ask an administrator to read the backend's log";

/** The state of a job, for the pages and the notifications alike. Nothing in one job's objects may fail those of the others. */
export function assessJob(job: Job, now: Date): JobHealth {
  const { unseenReason, error } = job;
  if (unseenReason)
    return { state: 'NotChecked', message: unseenReason, error };
  try {
    return assess(job, now);
  } catch (thrown) {
    return { state: 'NotChecked', message: MALFORMED_JOB, error: thrown };
  }
}

/** How many of its scheduled times or, for a template, of its failed runs still need a repair. */
export function countMissing({ timing, record, unseenReason }: Job): number {
  const count = record.missing?.count ?? 0;
  return count > 0 && !unseenReason && (!timing || keepsTimes(timing))
    ? count
    : 0;
}

function assess(job: Job, now: Date): JobHealth {
  const { timing } = job;
  const start =
    timing && !timing.pausedState ? findStartProblem(timing, job, now) : {};
  if (!start.state) return { ...assessRuns(job, now), ...start };
  const { cause } =
    job.runs.find(({ name }) => name === start.run)?.readProgress() ?? {};
  return {
    ...start,
    state: start.state,
    ...(cause && {
      message: `${start.message}. The last known cause: ${cause}`,
    }),
  };
}

function assessRuns(job: Job, now: Date): JobHealth {
  const { timing, record } = job;
  const { failure, succeededAt = '', otherAt = '' } = record.results;
  const failed = isFailing(record.results) ? failure : undefined;
  const stuck = findStuckRun(job, now);
  // A blocked run has been reported with its cause, and needs no second name.
  if (
    stuck &&
    !(failed?.isBlocked && job.runs.some(({ name }) => name === failed.run))
  )
    return stuck;
  const reason = failed?.reason ?? 'Its last run failed';
  if (timing?.pausedState === 'Stopped' && failed)
    return {
      state: 'CannotStart',
      subject: 'Stopped',
      message: `Its stopStrategy has stopped it for good after a failure. Fix the cause, and create the CronWorkflow again. The last failure: ${reason}`,
      run: failed.run,
      isConfirmed: true,
    };
  if (timing?.pausedState) return { state: timing.pausedState };
  if (failed)
    return {
      state: 'Failing',
      message: reason,
      run: failed.run,
      isConfirmed: true,
      ...(failed.isBlocked && { subject: toRunSubject(failed.run) }),
    };
  if (job.kind === 'Template' && countMissing(job) > 0)
    return describeUnrepaired(job);
  if (timing?.uncheckedReason)
    return { state: 'NotChecked', message: timing.uncheckedReason };
  if (lacksLatestTime(job))
    return { state: 'NoResult', message: 'Its latest time has no result' };
  if (otherAt > succeededAt)
    return {
      state: 'NoResult',
      message: record.results.latestTime
        ? 'Its latest time was stopped, rejected or dismissed'
        : "Its last run didn't succeed",
    };
  if (!succeededAt) return { state: 'NoResult' };
  const { text: message, run } = record.results.failedSteps ?? {};
  return { state: 'Healthy', ...(message && { message, run }) };
}

/** A later event doesn't repair an earlier one. */
function describeUnrepaired(job: Job): JobHealth {
  const count = countMissing(job);
  const { failure } = job.record.results;
  const last = failure?.isResolved || failure?.isBlocked ? undefined : failure;
  const text =
    count === 1
      ? "An earlier run failed, and isn't repaired"
      : `${count} earlier runs failed, and aren't repaired`;
  return {
    state: 'Failing',
    message: last?.reason ? `${text}. The last failure: ${last.reason}` : text,
    run: last?.run,
    isConfirmed: true,
  };
}

/** True if its latest time was missed and isn't overdue, as after a skip by `Forbid` or during its backfill. */
function lacksLatestTime(job: Job): boolean {
  const { latest = '' } = job.record.missing ?? {};
  return (
    countMissing(job) > 0 &&
    latest > (job.record.results.latestTime ?? '') &&
    job.runs.every(({ scheduledTime = '' }) => scheduledTime <= latest)
  );
}
