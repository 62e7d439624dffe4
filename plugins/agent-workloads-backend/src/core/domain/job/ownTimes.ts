import { listScheduledTimes } from '../argo/listScheduledTimes';
import type { CronSchedule } from '../argo/parseCronSchedule';
import { memoize } from '../memoize';
import { DAY_MS, HOUR_MS } from '../time';
import type { JobTiming } from './Job';

export type JobTimes = Pick<JobTiming, 'schedules' | 'lastScheduledAt'>;

/** No clock changes in the weeks that follow. */
const SAMPLE_MS = Date.parse('2026-01-05T00:00:00Z') - 1;
const PAGE_SIZE = 32;

const includesTime = memoize(
  (schedules: readonly CronSchedule[], timeMs: number): boolean =>
    listScheduledTimes(schedules, timeMs - 1_000, 1)[0] === timeMs,
);

/**
 * A job's schedules, if their times can be told. An interval counts from a moment that Argo doesn't store. A missing time
 * zone is taken for UTC, unless Argo's last run contradicts that.
 */
export function getKnownSchedules({
  schedules,
  lastScheduledAt,
}: JobTimes): readonly CronSchedule[] | undefined {
  if (!schedules?.length || schedules.some(each => 'intervalSeconds' in each))
    return undefined;
  const lastMs = Date.parse(lastScheduledAt ?? '');
  const isContradicted =
    lacksTimeZone(schedules) && lastMs && !includesTime(schedules, lastMs);
  return isContradicted ? undefined : schedules;
}

export function lacksTimeZone(schedules: readonly CronSchedule[]): boolean {
  return schedules.some(each => 'schedule' in each && !each.timeZone);
}

/** True if the job's schedule is known to have this time. */
export function isOwnTime(timing: JobTimes, timeMs: number): boolean {
  const schedules = getKnownSchedules(timing);
  return schedules !== undefined && includesTime(schedules, timeMs);
}

/** The scheduled times after the first moment and up to the second. It stops soon after `limit`. */
export function listTimesBetween(
  schedules: readonly CronSchedule[],
  [afterMs, untilMs]: [number, number],
  limit = Infinity,
): number[] {
  const times: number[] = [];
  for (let size = 2; times.length <= limit; size = PAGE_SIZE) {
    const page = listScheduledTimes(schedules, times.at(-1) ?? afterMs, size);
    const due = page.filter(time => time <= untilMs);
    times.push(...due);
    if (due.length < size) break;
  }
  return times;
}

/** How often a schedule runs: at most once a day, at most 24 times a day, or more often. */
export const getFrequency = memoize(
  (schedules: readonly CronSchedule[]): 'Daily' | 'Hourly' | 'Frequent' => {
    const [firstMs = 0] = listScheduledTimes(schedules, SAMPLE_MS, 1);
    const day: [number, number] = [firstMs, firstMs + DAY_MS - HOUR_MS / 60];
    const others = listTimesBetween(schedules, day, 24).length;
    if (others === 0) return 'Daily';
    return others < 24 ? 'Hourly' : 'Frequent';
  },
);

/** A job that runs every few minutes needs only its state. Any other has a result for each time. */
export function keepsTimes({ schedules }: JobTimes): boolean {
  return !schedules?.length || getFrequency(schedules) !== 'Frequent';
}
