import type { JobView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import cronstrue from 'cronstrue';
import { parseRecurrence } from './recurrence';
import type { TimeFormat } from '../shared/format/time';
import type { Text } from '../shared/hooks/useText';

/** When a schedule launches, in words. */
export function formatSchedule(
  t: Text,
  timeFormat: TimeFormat,
  schedule: string,
): string {
  const recurrence = parseRecurrence(schedule);
  if (!recurrence) return formatExpression(t, timeFormat, schedule);
  const time = timeFormat.clock(recurrence.time);
  switch (recurrence.every) {
    case 'week':
      return t('schedule.when.week', {
        weekday: timeFormat.weekday(recurrence.weekday),
        time,
      });
    case 'month':
      return t('schedule.when.month', { day: String(recurrence.day), time });
    default:
      return t(`schedule.when.${recurrence.every}`, { time });
  }
}

/** The time zone in which a job's times count. */
export const formatTimeZone = (t: Text, { kind, timeZone }: JobView): string =>
  timeZone ??
  (kind === 'Schedule' ? 'Etc/UTC' : t('schedule.cron.defaultZone'));

/**
 * Describes a cron expression in English. Falls back to the raw expression in
 * other languages, or if it can't be parsed.
 */
function formatExpression(
  t: Text,
  timeFormat: TimeFormat,
  schedule: string,
): string {
  if (!t('common.locale').startsWith('en')) return schedule;
  try {
    const text = cronstrue.toString(schedule, {
      use24HourTimeFormat: timeFormat.clock('23:00').includes('23'),
    });
    // With days of both the month and the week, cron needs only one of them to match.
    return text.replace('month, and ', 'month, or ');
  } catch {
    return schedule;
  }
}
