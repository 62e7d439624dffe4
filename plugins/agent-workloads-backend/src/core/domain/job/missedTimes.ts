import { listScheduledTimes } from '../argo/listScheduledTimes';
import type { CronSchedule } from '../argo/parseCronSchedule';
import { memoize } from '../memoize';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../time';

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
  missedTwo: (_first: number, second: number) => second,
  // With daylight saving time, a day can have 25 hours.
  overdue: (first: number, second: number) =>
    second - first > DAY_MS + HOUR_MS ? first + DAY_MS : second + GRACE_MS,
};

type Rule = keyof typeof RULES;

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
  if (elapsedMs < (rule === 'overdue' ? GRACE_MS : MINUTE_MS)) return false;
  const zoneless = schedules.flatMap(each =>
    'schedule' in each && !each.timeZone ? each : [],
  );
  const dependsOnZone = zoneless.some(each => !each.isAroundTheClock);
  const allowanceMs = rule === 'overdue' && dependsOnZone ? UNKNOWN_ZONE_MS : 0;
  const isPast = (offsets: readonly number[], extraMs = 0) =>
    computeDeadline(rule, schedules, sinceMs, offsets) + extraMs <=
    now.getTime();
  // The first test settles nearly all jobs, and is far cheaper.
  return (
    isPast([0], allowanceMs) &&
    (zoneless.length === 0 || isPast(ZONE_OFFSETS_MS))
  );
}

/** The first scheduled time after this one, in UTC if it has no time zone. */
export function findFirstTime(
  schedules: readonly CronSchedule[],
  sinceMs: number,
): number {
  return computeDeadline('missedOne', schedules, sinceMs, [0]) - MINUTE_MS;
}
