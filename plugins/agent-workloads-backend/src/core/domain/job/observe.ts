import type { CronSchedule } from '../argo/parseCronSchedule';
import { findLatestMs, MINUTE_MS, toKubeTimestamp } from '../time';
import { observeTiming } from './findStartProblem';
import type { JobRecord, JobTiming } from './Job';
import { findFirstTime, getAllowanceMs } from './missedTimes';
import { getKnownSchedules, keepsTimes, listTimesBetween } from './ownTimes';
import { MISSING_MS } from './subjects';

type Observed = NonNullable<JobRecord['observed']>;
type Counted = NonNullable<Observed['counted']>;

const NONE: Counted = { schedules: '' };

/** What the record should say about a job's timing, and the times that are due. It is the same object if nothing changed. */
export function observe(
  timing: JobTiming,
  record: JobRecord,
  now: Date,
): { observed: Observed; due: string[] } {
  const observed = observeTiming(timing, record, now);
  const { counted, due } = observeDueTimes(timing, record, now);
  const before = record.observed?.counted;
  if (before && before.schedules !== counted.schedules)
    due.push(...listPendingTimes(before, now));
  const isSame = JSON.stringify(counted) === JSON.stringify(observed.counted);
  return { observed: isSame ? observed : { ...observed, counted }, due };
}

/**
 * The times that have become due since the last check. They are missed unless they
 * have a run. A job that can't start misses its times, and one that is suspended or conditional doesn't.
 */
function observeDueTimes(
  timing: JobTiming,
  { observed }: JobRecord,
  now: Date,
): { counted: Counted; due: string[] } {
  const before = observed?.counted;
  const text = JSON.stringify(timing.schedules ?? []);
  const isSame = before?.schedules === text;
  const schedules = getKnownSchedules(timing);
  // Under another time zone, some of Argo's times can still match those in UTC.
  if (isSame && (!schedules || before.untilMs === undefined))
    return { counted: { schedules: text }, due: [] };
  if (!schedules || timing.pausedState || timing.isConditional)
    return { counted: NONE, due: [] };
  // A job that wasn't watched before has missed what followed its last run.
  const startMs = before
    ? now.getTime()
    : Math.max(timing.handledAtMs, findLatestMs([observed?.since]));
  const counted = isSame ? before : { schedules: text, untilMs: startMs };
  const afterMs = counted.untilMs ?? startMs;
  const untilMs = now.getTime() - getAllowanceMs(schedules);
  if (findFirstTime(schedules, afterMs) > untilMs || !keepsTimes(timing))
    return { counted, due: [] };
  const times = listTimesBetween(schedules, [
    Math.max(afterMs, now.getTime() - MISSING_MS),
    untilMs,
  ]);
  return {
    counted: { schedules: text, untilMs },
    due: times.map(toText),
  };
}

/** The times that were still within their allowance when the job was suspended or got another schedule. */
function listPendingTimes(
  { schedules: text, untilMs }: Counted,
  now: Date,
): string[] {
  if (untilMs === undefined) return [];
  const schedules: CronSchedule[] = JSON.parse(text);
  // The change is up to a minute old.
  const changedMs = now.getTime() - MINUTE_MS;
  const afterMs = Math.max(untilMs, changedMs - getAllowanceMs(schedules));
  return keepsTimes({ schedules })
    ? listTimesBetween(schedules, [afterMs, changedMs]).map(toText)
    : [];
}

function toText(timeMs: number): string {
  return toKubeTimestamp(new Date(timeMs));
}
