import { findStartProblem } from './findStartProblem';
import { findStuckRun } from './findStuckRun';
import { toRunSubject, type Job, type JobHealth } from './Job';
import { isFailing } from './jobResults';

/** The state of a job, for the pages and the notifications alike. */
export function assessJob(job: Job, now: Date): JobHealth {
  const { unseenReason, timing, record } = job;
  if (unseenReason) return { state: 'NotChecked', message: unseenReason };
  const start =
    timing && !timing.pausedState ? findStartProblem(timing, record, now) : {};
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
  if (timing?.pausedState) return { state: timing.pausedState };
  if (failed)
    return {
      state: 'Failing',
      message: failed.reason ?? 'Its last run failed',
      run: failed.run,
      isConfirmed: true,
      ...(failed.isBlocked && { subject: toRunSubject(failed.run) }),
    };
  if (timing?.uncheckedReason)
    return { state: 'NotChecked', message: timing.uncheckedReason };
  if (otherAt > succeededAt)
    return { state: 'NoResult', message: "Its last run didn't succeed" };
  return { state: succeededAt ? 'Healthy' : 'NoResult' };
}
