import type { ListJobTimesQuery } from '@agent-workloads/backstage-plugin-agent-workloads-common';

const HOUR_MS = 3_600_000;
/** Every time zone is a multiple of this away from UTC, and at most 14 hours ahead. */
const STEP_MS = HOUR_MS / 4;
const MAX_AHEAD_MS = 14 * HOUR_MS;
/** A date field reports the years 2, 20 and 202 while somebody types 2027. */
const DAY = /^2\d{3}-\d\d-\d\d$/;

/** Days as YYYY-MM-DD. Without `until`, it is one day. */
export interface DayRange {
  from: string;
  until: string;
}

/** The day of a moment in a time zone, as YYYY-MM-DD. */
export function toDay(ms: number, timeZone: string): string {
  try {
    return new Intl.DateTimeFormat('sv', { timeZone }).format(ms);
  } catch {
    // The server may know time zones that this browser doesn't.
    return toDay(ms, 'UTC');
  }
}

export function isReversed({ from, until }: DayRange): boolean {
  return DAY.test(until) && until < from;
}

/** The first and the last second of these days. Undefined while the range is incomplete or reversed. */
export function toTimeRange(
  range: DayRange,
  timeZone: string,
): Required<ListJobTimesQuery> | undefined {
  const { from } = range;
  const until = range.until || from;
  if (!DAY.test(from) || !DAY.test(until) || isReversed(range))
    return undefined;
  const findFirst = (near: string, isReached: (day: string) => boolean) => {
    let ms = Date.parse(near) - MAX_AHEAD_MS;
    while (!isReached(toDay(ms, timeZone))) ms += STEP_MS;
    return ms;
  };
  return {
    from: new Date(findFirst(from, day => day >= from)).toISOString(),
    until: new Date(findFirst(until, day => day > until) - 1000).toISOString(),
  };
}
