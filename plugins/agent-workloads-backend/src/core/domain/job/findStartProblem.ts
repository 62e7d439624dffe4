import { formatScheduledTime } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findLatestMs, HOUR_MS } from '../time';
import {
  toRunSubject,
  type ActiveRun,
  type JobHealth,
  type JobRecord,
  type JobTiming,
} from './Job';
import { findFirstTime, followsClockChange, hasPassed } from './missedTimes';
import { getKnownSchedules, isOwnTime, keepsTimes } from './ownTimes';

const SKIPPED =
  'Its concurrencyPolicy is Forbid, and another run was active, such as that of a backfill';

/**
 * What the record should say about a job's timing. A resumption, a repair and a new schedule all restart the count of
 * missed times, and Kubernetes keeps no date for any of them.
 */
export function observeTiming(
  { pausedState, refusal, isConditional, schedules = [] }: JobTiming,
  { observed }: JobRecord,
  now: Date,
): NonNullable<JobRecord['observed']> {
  const timing =
    pausedState || refusal || isConditional ? '' : JSON.stringify(schedules);
  if (!observed) return { timing };
  return observed.timing === timing
    ? observed
    : { ...observed, timing, since: now.toISOString() };
}

/** Until this time, `findStartProblem` finds nothing, whatever the job's record says. */
export function findEarliestProblemMs(timing: JobTiming): number {
  const { refusal, schedules, handledAtMs } = timing;
  if (refusal) return -Infinity;
  if (!schedules || timing.pausedState || timing.isConditional) return Infinity;
  return findFirstTime(schedules, handledAtMs);
}

/** Why a job starts no runs. It has only `missedAtMs` if the job is late, but not yet overdue. */
export function findStartProblem(
  timing: JobTiming,
  { record, runs }: { record: JobRecord; runs: readonly ActiveRun[] },
  now: Date,
): Partial<JobHealth> {
  const { refusal, schedules, forbid, advice = '' } = timing;
  if (refusal)
    return { state: 'CannotStart', subject: 'CannotStart', ...refusal };
  if (!schedules || timing.pausedState || timing.isConditional) return {};
  const { results } = record;
  const overdue = (message: string): JobHealth => ({
    state: 'Overdue',
    subject: `Overdue ${timing.handledAtMs}`,
    message,
  });
  const { blockingRun } = forbid ?? {};
  // A time that an extra run costs is reported like any other that is missed.
  if (blockingRun && !(blockingRun.isExtra && keepsTimes(timing))) {
    const { name, workload, startedAt } = blockingRun;
    const startMs = Math.max(Date.parse(startedAt), timing.handledAtMs);
    const usualEnd = new Date(
      startMs + (results.longest?.elapsedSeconds ?? 0) * 1000,
    );
    // A job whose successes have skipped as many times relies on `Forbid`. Its run can still be stuck.
    return hasPassed('missedTwo', schedules, startMs, now) &&
      !hasPassed('missedTwo', schedules, startMs, usualEnd)
      ? {
          ...overdue(
            `It has skipped at least two scheduled times, because its run ${name} is still active`,
          ),
          run: workload,
          subject: toRunSubject(workload),
        }
      : {};
  }
  const sinceMs = findHandledMs(timing, { record, runs }, now);
  if (!hasPassed('missedOne', schedules, sinceMs, now)) return {};
  const missedAtMs = findFirstTime(schedules, sinceMs);
  if (timing.isUntouched)
    return {
      missedAtMs,
      ...overdue(`Argo has ignored its first scheduled time. ${advice}`),
    };
  const rule = mustNotMiss(timing, missedAtMs) ? 'overdueAtOnce' : 'overdue';
  if (!hasPassed(rule, schedules, sinceMs, now)) return { missedAtMs };
  if (rule === 'overdue')
    return {
      missedAtMs,
      ...overdue(
        `It has started no run since ${format(timing, sinceMs)}. ${advice}`,
      ),
    };
  // Argo records no time that it skips, so an extra run since then is the only sign.
  const wasSkipped =
    blockingRun || (forbid && findLatestMs([results.endedAt]) > missedAtMs);
  return {
    missedAtMs,
    ...overdue(
      `It has started no run for ${format(timing, missedAtMs)}. ${
        wasSkipped ? SKIPPED : advice
      }`,
    ),
  };
}

/** Up to when the job has done what its schedule asks, or was excused. */
function findHandledMs(
  timing: JobTiming,
  { record, runs }: { record: JobRecord; runs: readonly ActiveRun[] },
  now: Date,
): number {
  const { latestTime, endedAt, scheduledEndedAt } = record.results;
  const runningTimes = runs
    .map(({ scheduledTime }) => Date.parse(scheduledTime ?? ''))
    .filter(ms => ms > timing.handledAtMs && ms <= now.getTime())
    .filter(ms => isOwnTime(timing, ms));
  // Argo records no time that it skips.
  const skippedUntil =
    timing.forbid &&
    (latestTime && keepsTimes(timing) ? scheduledEndedAt : endedAt);
  return Math.max(
    timing.handledAtMs,
    ...runningTimes,
    findLatestMs([
      observeTiming(timing, record, now).since,
      latestTime,
      skippedUntil,
    ]),
  );
}

/** True if the next time is at least an hour later, and Argo certainly should have started this one. */
function mustNotMiss(timing: JobTiming, timeMs: number): boolean {
  const schedules = getKnownSchedules(timing);
  return (
    schedules !== undefined &&
    keepsTimes(timing) &&
    findFirstTime(schedules, timeMs) - timeMs >= HOUR_MS &&
    !followsClockChange(schedules, timeMs)
  );
}

/** As the pages show it, because UTC can have another date. */
function format({ schedules = [] }: JobTiming, timeMs: number): string {
  const [first] = schedules;
  return (
    formatScheduledTime({
      scheduledTime: new Date(timeMs).toISOString(),
      timeZone: first && 'schedule' in first ? first.timeZone : undefined,
    }) ?? ''
  );
}
