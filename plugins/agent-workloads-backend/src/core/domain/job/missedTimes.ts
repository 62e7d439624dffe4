import { listScheduledTimes } from '../argo/listScheduledTimes';
import type { CronSchedule } from '../argo/parseCronSchedule';
import { memoize } from '../memoize';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../time';
import { lacksTimeZone } from './ownTimes';

const GRACE_MS = 15 * MINUTE_MS;
const UNKNOWN_ZONE_MS = 14 * HOUR_MS;
/** Every half hour from UTC−12 to UTC+14. */
const ZONE_OFFSETS_MS = Array.from(
  { length: 53 },
  (_, index) => (index - 24) * 30 * MINUTE_MS,
);

/** When each rule applies, by the first two scheduled times without a run. */
const RULES = {
  // The minute lets Argo write the status.
  missedOne: (first: number) => first + MINUTE_MS,
  // An owner can't wait for the second time if that is hours away.
  overdueAtOnce: (first: number) => first + GRACE_MS,
  missedTwo: (_first: number, second: number) => second,
  // With daylight saving time, a day can have 25 hours.
  overdue: (first: number, second: number) =>
    second - first > DAY_MS + HOUR_MS ? first + DAY_MS : second + GRACE_MS,
};

type Rule = keyof typeof RULES;

const formatOffset = memoize(
  (timeZone: string, timeMs: number) =>
    new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' })
      .formatToParts(timeMs)
      .findLast(({ type }) => type === 'timeZoneName')?.value,
);

const computeDeadline = memoize(
  (
    rule: Rule,
    schedules: readonly CronSchedule[],
    sinceMs: number,
    offsets: readonly number[],
  ): number =>
    Math.max(
      ...offsets.map(offset => {
        const times = listScheduledTimes(schedules, sinceMs + offset, 2);
        const [first = Infinity, second = Infinity] = times;
        return RULES[rule](first, second) - offset;
      }),
    ),
);

/**
 * True if a rule applies to schedules that have started nothing since this time. Without a time zone, it must apply in
 * every zone that Argo's controller can have. A fixed allowance wouldn't do: at the end of a Friday's office hours in
 * Tokyo, that Friday's times in UTC are still to come.
 */
export function hasPassed(
  rule: Rule,
  schedules: readonly CronSchedule[],
  sinceMs: number,
  now: Date,
): boolean {
  const elapsedMs = now.getTime() - sinceMs;
  const isOverdue = rule.startsWith('overdue');
  if (elapsedMs < (isOverdue ? GRACE_MS : MINUTE_MS)) return false;
  const allowanceMs = isOverdue ? getAllowanceMs(schedules) - GRACE_MS : 0;
  const isPast = (offsets: readonly number[], extraMs = 0) =>
    computeDeadline(rule, schedules, sinceMs, offsets) + extraMs <=
    now.getTime();
  // The first test settles nearly all jobs, and is far cheaper.
  return (
    isPast([0], allowanceMs) &&
    (!lacksTimeZone(schedules) || isPast(ZONE_OFFSETS_MS))
  );
}

/** How long after a scheduled time its run may still appear. */
export function getAllowanceMs(schedules: readonly CronSchedule[]): number {
  const dependsOnZone = schedules.some(
    each => 'schedule' in each && !each.timeZone && !each.isAroundTheClock,
  );
  return GRACE_MS + (dependsOnZone ? UNKNOWN_ZONE_MS : 0);
}

/** True if a time zone of these schedules changed its clocks just before this time. Argo skips a time that doesn't exist. */
export function followsClockChange(
  schedules: readonly CronSchedule[],
  timeMs: number,
): boolean {
  return schedules.some(each => {
    if (!('schedule' in each)) return false;
    const { timeZone = 'UTC' } = each;
    return (
      formatOffset(timeZone, timeMs) !==
      formatOffset(timeZone, timeMs - HOUR_MS)
    );
  });
}

/** The first scheduled time after this one, in UTC if it has no time zone. */
export function findFirstTime(
  schedules: readonly CronSchedule[],
  sinceMs: number,
): number {
  return computeDeadline('missedOne', schedules, sinceMs, [0]) - MINUTE_MS;
}
