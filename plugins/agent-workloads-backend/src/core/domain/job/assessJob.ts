import { DAY_MS } from '../time';
import { findStartProblem } from './findStartProblem';
import { findStuckRun } from './findStuckRun';
import { toRunSubject, type Job, type JobHealth } from './Job';
import { isFailing, type JobFailure } from './jobResults';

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
  const unrepaired = findUnrepairedFailure(job, now);
  if (unrepaired)
    return {
      state: 'Failing',
      message: `Its last run succeeded, but an earlier one failed: ${
        unrepaired.reason ?? 'The run failed'
      }`,
      run: unrepaired.run,
      isConfirmed: true,
    };
  if (timing?.uncheckedReason)
    return { state: 'NotChecked', message: timing.uncheckedReason };
  if (otherAt > succeededAt)
    return { state: 'NoResult', message: "Its last run didn't succeed" };
  return { state: succeededAt ? 'Healthy' : 'NoResult' };
}

/** A later event doesn't repair an earlier one. So a template's failure counts for a day, or until a person's run succeeds. */
function findUnrepairedFailure(
  { kind, record }: Job,
  now: Date,
): JobFailure | undefined {
  const { failure, repairedAt = '' } = record.results;
  if (kind !== 'Template' || !failure || failure.isBlocked) return undefined;
  const isRecent = now.getTime() - Date.parse(failure.at) < DAY_MS;
  return isRecent && failure.at >= repairedAt ? failure : undefined;
}
